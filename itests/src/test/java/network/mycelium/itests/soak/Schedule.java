package network.mycelium.itests.soak;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.itests.soak.Kind.Effect;

/// Derives the events from a seed. Kinds are drawn from a shuffled deck, so all occur equally often.
final class Schedule {
    /// The operator's host.
    static final int FOUNDER = 0;

    /// A power cut rejects a distribution on trial, by design. The other one leaves no node for a second event.
    private static final Set<Kind> ALONE = Set.of(Kind.UPDATE_DISTRIBUTION, Kind.OLD_DISK_IN_BLACKOUT);
    /// The lab identifies the ends of a link by their addresses.
    private static final Set<Kind> LINKS = Set.of(Kind.CUT_LINK, Kind.ONE_WAY_LINK, Kind.NEW_ADDRESS);

    private static final int OVERLAP_PERCENT = 70;
    private static final int HELD_PERCENT = 70;

    private Schedule() {}

    /// A longer schedule of the same seed starts with the same events.
    static List<Round> of(long seed, int events, int hosts, Set<Kind> kinds) {
        if (kinds.isEmpty()) {
            throw new IllegalArgumentException("No kind of event is selected.");
        }
        var random = new Random(seed);
        List<Kind> deck = new ArrayList<>();
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            if (deck.isEmpty()) {
                kinds.stream().sorted().forEach(deck::add);
                Collections.shuffle(deck, random);
            }
            Kind kind = deck.removeLast();
            int host = kind == Kind.REVOKE ? random.nextInt(FOUNDER + 1, hosts) : random.nextInt(hosts);
            var event = new Event(kind, host, random.nextInt(Integer.MAX_VALUE));
            boolean held = random.nextInt(100) < HELD_PERCENT;
            boolean overlaps = random.nextInt(100) < OVERLAP_PERCENT;
            List<Event> last = rounds.isEmpty() ? List.of() : rounds.getLast().events();
            if (overlaps && last.size() == 1 && canHappenDuring(last.getFirst(), event)) {
                rounds.set(rounds.size() - 1, new Round(List.of(last.getFirst(), event), held));
            } else {
                rounds.add(new Round(List.of(event), held));
            }
        }
        return rounds;
    }

    /// Whether the inner event can be carried out while the outer one lasts, and leaves a copy of all replicated data.
    static boolean canHappenDuring(Event outer, Event inner) {
        Effect first = outer.kind().effect;
        Effect second = inner.kind().effect;
        if (ALONE.contains(outer.kind())
                || ALONE.contains(inner.kind())
                || (LINKS.contains(outer.kind()) && LINKS.contains(inner.kind()))
                || first == Effect.BLACKOUT
                || second == Effect.DATA_LOSS) {
            return false;
        }
        if (second == Effect.OPERATION) {
            return first != Effect.OPERATION && outer.host() != FOUNDER;
        }
        if (!outer.kind().hasHost() || !inner.kind().hasHost() || outer.host() != inner.host()) {
            return true;
        }
        return first != Effect.OUTAGE && first != Effect.DATA_LOSS && second == Effect.OUTAGE;
    }
}
