package network.mycelium.itests.soak;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.itests.soak.Kind.Effect;

/// Events that overlap. They begin in their order, and end in the reverse order.
///
/// @param held whether they last until the network has adapted to them, or end at once
record Round(List<Event> events, boolean held) {
    private static final Set<Effect> DISABLING = Set.of(Effect.OUTAGE, Effect.IMPAIRMENT, Effect.DATA_LOSS);

    Round {
        events = List.copyOf(events);
    }

    /// The hosts that cannot serve while the events last.
    Set<Integer> disabled() {
        return events.stream()
                .filter(event -> DISABLING.contains(event.kind().effect))
                .map(Event::host)
                .collect(Collectors.toSet());
    }

    /// Whether a majority of any three voters stays connected.
    boolean keepsMajority() {
        int lost = disabled().size() + (has(Kind.ONE_WAY_LINK) ? 1 : 0);
        return lost <= 1 && !has(Kind.BLACKOUT) && !has(Kind.OLD_DISK_IN_BLACKOUT);
    }

    boolean hasFault() {
        return events.stream().anyMatch(event -> event.kind().isFault());
    }

    boolean has(Kind kind) {
        return events.stream().anyMatch(event -> event.kind() == kind);
    }

    @Override
    public String toString() {
        return events.stream().map(Event::toString).collect(Collectors.joining(" + ")) + (held ? "" : " (brief)");
    }
}
