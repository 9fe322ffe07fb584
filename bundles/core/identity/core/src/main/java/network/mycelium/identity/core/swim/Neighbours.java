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
import network.mycelium.identity.core.swim.message.Message.Pace;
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
    private final Lateness pauses = new Lateness();
    private Set<Long> wanted = Set.of();
    private boolean stale = true;
    private boolean eco;
    private long phase;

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

    /// @return whether that is a change
    boolean savePower(boolean wanted, long now) {
        boolean changed = eco != wanted;
        eco = wanted;
        if (changed) {
            all.values().forEach(one -> one.nextBeat = now);
        }
        return changed;
    }

    void align(long ahead) {
        phase = ahead;
    }

    /// The next heartbeat for a neighbour, which is thereby told this node's pace.
    Message.Beat beat(Neighbour one, long sum) {
        one.ours = pace(one);
        return new Message.Beat(sum, one.ours);
    }

    boolean knowsPace(Neighbour one) {
        return one.ours == pace(one);
    }

    private Pace pace(Neighbour one) {
        return eco ? Pace.ECO : one.theirs == Pace.ECO ? Pace.ACCEPTED : Pace.NORMAL;
    }

    /// Schedules the next heartbeat for a multiple of the link's interval, so that all heartbeats share a wake-up.
    void schedule(Neighbour one, int intervals, long now) {
        long interval = intervals * one.beat(timing);
        one.nextBeat = now + interval - Math.floorMod(now + phase, interval);
    }

    /// Takes the pace that a neighbour's heartbeat announces. A change is answered by a heartbeat.
    ///
    /// @return whether it is a change
    boolean paced(Neighbour one, Pace pace, long now) {
        boolean changed = one.theirs != pace;
        one.theirs = pace;
        if (changed) {
            one.nextBeat = now;
        }
        return changed;
    }

    /// @return null if there is none
    Neighbour get(long place) {
        return all.get(place);
    }

    Collection<Neighbour> all() {
        return all.values();
    }

    Neighbour link(long place, long now) {
        Neighbour one = all.computeIfAbsent(place, p -> new Neighbour(p, pauses, now));
        one.linked = true;
        one.refused = false;
        one.heard = now;
        one.nextBeat = now;
        one.theirs = Pace.NORMAL;
        one.ours = Pace.NORMAL;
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
    ///
    /// @return whether others are wanted now
    boolean choose(long now) {
        if (!stale) {
            return false;
        }
        stale = false;
        List<Long> around = suspicions.watchers(self);
        Set<Long> chosen = new LinkedHashSet<>(around);
        chosen.addAll(far(chosen));
        for (long place : chosen) {
            // Who was never linked has time to become so.
            all.computeIfAbsent(place, p -> new Neighbour(p, pauses, now + 2 * timing.silence()));
        }
        all.values().removeIf(one -> !one.linked && !chosen.contains(one.place));
        for (Neighbour one : all.values()) {
            boolean watched = around.contains(one.place);
            if (watched && !one.watched) {
                // Its heartbeats were further apart until now.
                one.nextBeat = Math.min(one.nextBeat, now + one.beat(timing));
            }
            one.watched = watched;
        }
        boolean changed = !chosen.equals(wanted);
        wanted = chosen;
        return changed;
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

    /// Measures by how much this node's own timer was late.
    void woke(long late, long now) {
        pauses.record(late, now);
    }

    /// Adjusts what is known of a member's delays to its new announcement.
    ///
    /// @param restarted whether it is of a later run than the one before
    void announced(long place, boolean restarted, long now) {
        Neighbour one = all.get(place);
        if (one != null && restarted) {
            one.restarted();
        } else if (one != null && suspicions.isDead(place)) {
            one.refuted(timing, now);
        }
    }

    /// See [Swim#delay].
    long delay(long place) {
        Neighbour one = all.get(place);
        return one == null ? pauses.worst() : one.refused ? 0 : one.delay();
    }

    void excuse(long millis) {
        all.values().forEach(one -> one.excuse(millis));
    }

    /// By which factor timeouts are longer: if this node has trouble itself, or if most are silent at once.
    private int tolerance(long now) {
        int watched = 0;
        int silent = 0;
        for (Neighbour one : all.values()) {
            if (one.watched) {
                watched++;
                silent += !one.refused && silence(one, now) >= asksAfter(one) ? 1 : 0;
            }
        }
        boolean most = watched > 2 && silent * 2 > watched;
        return health.factor(now) * (most ? 2 : 1);
    }

    private long silence(Neighbour one, long now) {
        return one.silence(now, VOUCHED * one.timeout(timing));
    }

    private long asksAfter(Neighbour one) {
        return one.minTimeout(timing) * 2 / 3;
    }

    /// Whether a member that this node watches is overdue.
    boolean isAnyLate(long now) {
        for (Neighbour one : all.values()) {
            if (one.watched && now - one.heard >= asksAfter(one)) {
                return true;
            }
        }
        return false;
    }

    /// When the next heartbeat is to be sent, a neighbour becomes overdue, or [#hearsAnybody] changes.
    ///
    /// @param again the time for what is overdue already
    long due(long now, long again) {
        long due = stale ? again : Long.MAX_VALUE;
        long deaf = Long.MIN_VALUE;
        for (Neighbour one : all.values()) {
            if (one.linked) {
                due = Math.min(due, one.nextBeat);
            }
            if (one.watched) {
                long late = one.heard + asksAfter(one);
                due = Math.min(due, one.refused || late <= now ? again : late);
            }
            if (one.met) {
                deaf = Math.max(deaf, one.spoke + 2 * one.timeout(timing));
            }
        }
        return deaf > now ? Math.min(due, deaf) : due;
    }

    boolean hears(long place, long now) {
        Neighbour one = all.get(place);
        return one != null && one.linked && one.met && now - one.spoke < one.timeout(timing);
    }

    /// Also by a link that has just broken: the next one is on its way.
    boolean hearsAnybody(long now) {
        for (Neighbour one : all.values()) {
            if (one.met && now - one.spoke < 2 * one.timeout(timing)) {
                return true;
            }
        }
        return false;
    }

    /// Asks for those who are silent, and finds who is missed.
    List<Neighbour> look(long now) {
        int tolerance = tolerance(now);
        List<Neighbour> missed = new ArrayList<>();
        for (Neighbour one : all.values()) {
            if (!one.watched) {
                continue;
            }
            long silence = silence(one, now);
            if (one.refused || silence >= Math.max(tolerance * one.minTimeout(timing), one.timeout(timing))) {
                missed.add(one);
            } else if (silence >= asksAfter(one) && now - one.asked >= ASK_AGAIN) {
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
