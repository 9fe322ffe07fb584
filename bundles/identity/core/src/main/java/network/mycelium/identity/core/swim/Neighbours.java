package network.mycelium.identity.core.swim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;

/// With whom this node has links, whom it watches, and whom of these it misses.
final class Neighbours {
    /// Besides those around it, so that news takes few steps round the ring.
    static final int FAR = 3;

    /// How many of the other watchers are asked at once.
    private static final int ASKED = 3;

    private static final long ASK_AGAIN = 500;
    /// For how many silences one other watcher's word is enough.
    private static final int VOUCHED = 3;

    private final long self;
    private Timing timing;
    private final Members members;
    private final Suspicions suspicions;
    private final Output output;
    private final Map<Long, Neighbour> all = new LinkedHashMap<>();
    private final Health health = new Health();
    private Set<Long> wanted = Set.of();
    private boolean stale = true;

    Neighbours(long self, Timing timing, Members members, Suspicions suspicions, Output output) {
        this.self = self;
        this.timing = timing;
        this.members = members;
        this.suspicions = suspicions;
        this.output = output;
    }

    void retime(Timing changed) {
        timing = changed;
    }

    /// @return null if there is none
    Neighbour get(long place) {
        return all.get(place);
    }

    Collection<Neighbour> all() {
        return all.values();
    }

    Neighbour link(long place, long now) {
        Neighbour one = all.computeIfAbsent(place, p -> new Neighbour(p, now));
        one.linked = true;
        one.met = true;
        one.refused = false;
        one.heard = now;
        one.nextBeat = now;
        return one;
    }

    /// Those whom this node should have a link with.
    Set<Long> wanted() {
        return wanted;
    }

    /// Members came or went, so others may be wanted.
    void chooseAgain() {
        stale = true;
    }

    /// By the members that are known now, if they are others than last time.
    void choose(long now) {
        if (!stale) {
            return;
        }
        stale = false;
        List<Long> around = suspicions.watchers(self);
        Set<Long> chosen = new LinkedHashSet<>(around);
        chosen.addAll(far(chosen));
        for (long place : chosen) {
            // Who was never linked has time to become so.
            all.computeIfAbsent(place, p -> new Neighbour(p, now + 2 * timing.silence()));
        }
        all.values().removeIf(one -> !one.linked && !chosen.contains(one.place));
        all.values().forEach(one -> one.watched = around.contains(one.place));
        wanted = chosen;
    }

    /// By rendezvous hashing, where the weight of a pair is the same for both, so that most choose each other.
    private List<Long> far(Set<Long> near) {
        record Weighed(long place, long weight) {}
        var heaviest = new PriorityQueue<Weighed>(Comparator.comparingLong(Weighed::weight));
        for (Alive alive : members.all()) {
            long place = alive.place();
            long weight = RingPosition.mix(self ^ place);
            if ((heaviest.size() < FAR || weight > heaviest.peek().weight)
                    && place != self
                    && !near.contains(place)
                    && !suspicions.isDead(place)) {
                heaviest.add(new Weighed(place, weight));
                if (heaviest.size() > FAR) {
                    heaviest.poll();
                }
            }
        }
        return heaviest.stream().map(Weighed::place).toList();
    }

    void distrust(long now) {
        health.worse(now);
    }

    void excuse(long millis) {
        all.values().forEach(one -> one.excuse(millis));
    }

    /// How long a silence means something: longer if this node has trouble itself, or if most are silent at once.
    private long timeout(long now) {
        int watched = 0;
        int silent = 0;
        for (Neighbour one : all.values()) {
            if (one.watched) {
                watched++;
                silent += !one.refused && silence(one, now) >= asksAfter(timing.silence()) ? 1 : 0;
            }
        }
        boolean most = watched > 2 && silent * 2 > watched;
        return timing.silence() * health.factor(now) * (most ? 2 : 1);
    }

    private long silence(Neighbour one, long now) {
        return one.silence(now, VOUCHED * timing.silence());
    }

    private static long asksAfter(long timeout) {
        return timeout * 2 / 3;
    }

    boolean hears(long place, long now) {
        Neighbour one = all.get(place);
        return one != null && one.linked && now - one.heard < timing.silence();
    }

    /// Also by a link that has just broken: the next one is on its way.
    boolean hearsAnybody(long now) {
        for (Neighbour one : all.values()) {
            if (one.met && now - one.heard < 2 * timing.silence()) {
                return true;
            }
        }
        return false;
    }

    /// Asks for those who are silent, and finds who is missed.
    List<Neighbour> look(long now) {
        long timeout = timeout(now);
        List<Neighbour> missed = new ArrayList<>();
        for (Neighbour one : all.values()) {
            if (!one.watched) {
                continue;
            }
            long silence = silence(one, now);
            if (one.refused || silence >= timeout) {
                missed.add(one);
            } else if (silence >= asksAfter(timing.silence()) && now - one.asked >= ASK_AGAIN) {
                one.asked = now;
                ask(one);
            }
        }
        return missed;
    }

    /// A probe: itself, and by way of others who watch it.
    private void ask(Neighbour silent) {
        var ask = new Message.Ask(silent.place);
        if (silent.linked) {
            output.send(silent.place, ask);
        }
        suspicions.watchers(silent.place).stream()
                .map(all::get)
                .filter(other -> other != null && other.linked)
                .limit(ASKED)
                .forEach(other -> output.send(other.place, ask));
    }
}
