package network.mycelium.identity.core.swim;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Suspicion;

/// Who is missed, by whom, and what follows. A union of signed confirmations for the last word of a member, so order
/// and
/// repetition do not matter; its next word ends it.
final class Suspicions {
    /// On each side of a member, in the order of places.
    static final int WATCHERS_EACH_SIDE = 5;
    /// Of confirmations by others than watchers: they come from the other side of a partition, or from before others
    /// joined.
    private static final int MAX_OTHERS = 2 * WATCHERS_EACH_SIDE;

    private final long self;
    private Timing timing;
    private final Members members;
    private final Signatures signatures;
    private final Map<Long, Case> cases = new HashMap<>();
    private int deaths;

    Suspicions(long self, Timing timing, Members members, Signatures signatures) {
        this.self = self;
        this.timing = timing;
        this.members = members;
        this.signatures = signatures;
    }

    void retime(Timing changed) {
        timing = changed;
    }

    boolean isDead(long place) {
        Case found = cases.get(place);
        return found != null && found.dead;
    }

    boolean isAgreed(long place) {
        Case found = cases.get(place);
        return found != null && found.agreed;
    }

    Optional<Case> get(long place) {
        // It is asked for each message, and nearly always there is none.
        return cases.isEmpty() ? Optional.empty() : Optional.ofNullable(cases.get(place));
    }

    List<Long> watchers(long place) {
        return members.around(place, WATCHERS_EACH_SIDE, other -> !isDead(other));
    }

    /// This node misses a member.
    ///
    /// @return the case, if that is news
    Optional<Case> miss(Alive alive, long now) {
        Case found = caseOf(alive, now);
        if (found.own) {
            return Optional.empty();
        }
        found.own = true;
        byte[] payload = Suspicion.payload(alive.place(), alive.version());
        add(found, self, signatures.sign(Suspicion.DOMAIN, payload), watchers(alive.place()));
        return Optional.of(found);
    }

    /// @param from who tells it
    /// @return the case, if something of this is news
    Optional<Case> take(Suspicion told, Neighbour from, long now) {
        Optional<Alive> known =
                members.get(told.place()).filter(alive -> alive.version().equals(told.version()));
        if (known.isEmpty() || isAgreed(told.place())) {
            return Optional.empty();
        }
        Case found = caseOf(known.get(), now);
        List<Long> watchers = watchers(told.place());
        boolean grew = false;
        for (Map.Entry<Long, byte[]> one : told.confirmations().entrySet()) {
            long by = one.getKey();
            boolean counts = watchers.contains(by) || found.confirmations.size() - found.watchers < MAX_OTHERS;
            if (counts && !found.confirmations.containsKey(by) && isGenuine(told, by, from)) {
                add(found, by, one.getValue(), watchers);
                grew = true;
            }
        }
        if (found.confirmations.isEmpty()) {
            cases.remove(told.place());
        }
        return grew ? Optional.of(found) : Optional.empty();
    }

    /// Whether that member says so, which costs who made it up.
    boolean isGenuine(Suspicion told, long by, Neighbour from) {
        if (by == told.place() || !signatures.isMember(by)) {
            return false;
        }
        byte[] payload = Suspicion.payload(told.place(), told.version());
        boolean genuine = signatures.verify(
                Suspicion.DOMAIN, by, payload, told.confirmations().get(by));
        from.forged += genuine ? 0 : 1;
        return genuine;
    }

    private Case caseOf(Alive alive, long now) {
        return cases.computeIfAbsent(alive.place(), place -> new Case(place, alive.version(), now));
    }

    private void add(Case one, long by, byte[] signature, List<Long> watchers) {
        one.confirmations.put(by, signature);
        one.needed = watchers.size() / 2 + 1;
        if (watchers.contains(by)) {
            one.watchers++;
        }
        if (one.watchers >= one.needed) {
            agree(one);
        }
    }

    private void agree(Case one) {
        if (!one.agreed) {
            one.agreed = true;
            members.mark(one.place, true);
        }
    }

    List<Long> dead() {
        return cases.values().stream()
                .filter(one -> one.dead)
                .map(one -> one.place)
                .toList();
    }

    Collection<Case> all() {
        return cases.values();
    }

    /// Lets time pass.
    ///
    /// @return whether somebody is dead who was not
    boolean look(long now) {
        int before = deaths;
        for (Case one : cases.values()) {
            if (!one.dead && now >= one.deadAt(timing)) {
                one.dead = true;
                deaths++;
                agree(one);
            } else if (!one.released && one.agreed && now >= one.since + timing.release()) {
                one.released = true;
            }
        }
        return deaths > before;
    }

    /// When time alone changes a case next.
    ///
    /// @param again the time for a member that is missed and yet counts as alive, because it may still be heard
    long due(long again) {
        long due = Long.MAX_VALUE;
        for (Case one : cases.values()) {
            due = Math.min(due, one.believed == Liveness.ALIVE ? again : due);
            due = Math.min(due, one.dead ? due : one.deadAt(timing));
            due = Math.min(due, one.agreed && !one.released && !one.dead ? one.since + timing.release() : due);
            due = Math.min(due, one.own && !one.open ? one.since + timing.alone() : due);
        }
        return due;
    }

    /// Those that this node misses and too few others for it to be agreed, after some time: all are to know.
    List<Case> unsettled(long now) {
        if (cases.isEmpty()) {
            return List.of();
        }
        return cases.values().stream()
                .filter(one -> one.own && !one.open && now >= one.since + timing.alone())
                .toList();
    }

    /// A member is there after all, or said something new.
    boolean end(long place) {
        Case ended = cases.remove(place);
        if (ended != null && ended.agreed) {
            members.mark(place, false);
        }
        return ended != null;
    }

    /// How many were taken for dead since this was asked last.
    int deaths() {
        int before = deaths;
        deaths = 0;
        return before;
    }

    /// Discounts a pause of this node, during which it could receive nothing.
    void excuse(long millis) {
        cases.values().stream().filter(one -> !one.dead).forEach(one -> one.since += millis);
    }

    Liveness state(long place) {
        Case found = cases.get(place);
        if (found == null || !found.own && !found.agreed) {
            return Liveness.ALIVE;
        }
        return found.dead ? Liveness.DEAD : found.released ? Liveness.RELEASED : Liveness.SUSPECTED;
    }
}
