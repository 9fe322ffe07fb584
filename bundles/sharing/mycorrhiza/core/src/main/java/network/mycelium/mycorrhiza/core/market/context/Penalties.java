package network.mycelium.mycorrhiza.core.market.context;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.Backoff;

/// Members that are avoided for a time, which doubles with each further failure.
public final class Penalties {
    private static final int MAX_MEMBERS = 1000;

    private record Penalty(Duration length, long until) {}

    private final Timers timers;
    private final Backoff backoff;
    private final Runnable changed;
    private final Timers.Timer expiry;
    private final SequencedMap<PeerId, Penalty> penalties = new LinkedHashMap<>();

    /// @param changed called when [#active] changes
    public Penalties(Timers timers, Backoff backoff, Runnable changed) {
        this.timers = timers;
        this.backoff = backoff;
        this.changed = changed;
        this.expiry = timers.timer(this::update);
    }

    /// Failures during a penalty have the same cause, so they count once.
    public void add(PeerId member) {
        if (contains(member)) {
            return;
        }
        Penalty last = penalties.get(member);
        boolean repeated =
                last != null && timers.now() - last.until() < backoff.max().toMillis();
        Duration length = backoff.next(repeated ? last.length() : Duration.ZERO);
        penalties.putLast(member, new Penalty(length, timers.now() + length.toMillis()));
        if (penalties.size() > MAX_MEMBERS) {
            penalties.pollFirstEntry();
        }
        update();
    }

    /// Ends a penalty, unless it is for a repeated failure. The failure still counts towards the next one.
    public void forgiveFirst(PeerId member) {
        if (contains(member) && penalties.get(member).length().equals(backoff.next(Duration.ZERO))) {
            penalties.put(member, new Penalty(penalties.get(member).length(), timers.now()));
            update();
        }
    }

    public boolean contains(PeerId member) {
        Penalty penalty = penalties.get(member);
        return penalty != null && penalty.until() > timers.now();
    }

    public List<PeerId> active() {
        return penalties.isEmpty()
                ? List.of()
                : penalties.keySet().stream().filter(this::contains).toList();
    }

    public void clear() {
        penalties.clear();
        expiry.cancel();
    }

    private void update() {
        penalties.values().stream()
                .mapToLong(Penalty::until)
                .filter(until -> until > timers.now())
                .min()
                .ifPresent(expiry::at);
        changed.run();
    }
}
