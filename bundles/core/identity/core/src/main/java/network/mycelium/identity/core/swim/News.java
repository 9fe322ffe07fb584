package network.mycelium.identity.core.swim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.Suspicion;

/// Brings what is new to every neighbour once: with the next tick, so that what came from there meanwhile is left out.
/// Words go first, their reports are asked for by who lacks them.
final class News {
    /// Bytes of reports in one message, about.
    private static final int FULL = 64 * 1024;
    /// One in this many heartbeats carries a checksum of the sender's state.
    private static final int SUM_EVERY = 5;

    private final long self;
    private final Members members;
    private final Suspicions suspicions;
    private final Neighbours neighbours;
    private final Output output;
    private final RingComparison comparison;
    private final Reports reports = new Reports();
    private final List<Long> lacking = new ArrayList<>();
    private boolean waiting;

    News(long self, Members members, Suspicions suspicions, Neighbours neighbours, Output output) {
        this.self = self;
        this.members = members;
        this.suspicions = suspicions;
        this.neighbours = neighbours;
        this.output = output;
        this.comparison = new RingComparison(members, suspicions);
    }

    /// Whether something is to be told with the next tick.
    boolean isWaiting() {
        return waiting;
    }

    /// Whether a report was requested and has not arrived.
    boolean lacksReports() {
        return !reports.isEmpty();
    }

    /// A member's word is new.
    void tellAll(long place, long from) {
        waiting = true;
        for (Neighbour one : neighbours.all()) {
            if (one.linked && one.place != from && one.place != place) {
                one.words.add(place);
            }
        }
    }

    /// More miss a member. Its watchers settle it among themselves first, so that the others hear of it once.
    void pass(Case missed, long from) {
        List<Long> watchers = suspicions.watchers(missed.place);
        missed.open |= missed.agreed || !watchers.contains(self);
        tell(missed, from, watchers);
    }

    /// Too few miss it for its watchers to agree: all are to know who does.
    void open(Case missed) {
        missed.open = true;
        tell(missed, self, List.of());
    }

    private void tell(Case missed, long from, List<Long> watchers) {
        waiting = true;
        for (Neighbour one : neighbours.all()) {
            if (one.linked
                    && one.place != from
                    && (missed.open || one.place == missed.place || watchers.contains(one.place))) {
                one.doubts.add(missed.place);
            }
        }
    }

    boolean isAwaited(Alive alive) {
        return reports.awaited(alive).isPresent();
    }

    /// Puts a word and its report together.
    ///
    /// @return empty if the report is not here yet, or another one than was signed
    Optional<Alive> complete(Alive alive, Neighbour from, long now) {
        Optional<byte[]> report = alive.report()
                .or(() -> members.get(alive.place())
                        .filter(known -> Arrays.equals(known.hash(), alive.hash()))
                        .flatMap(Alive::report));
        if (report.isEmpty()) {
            if (reports.isToAsk(alive, from.place, now)) {
                lacking.add(alive.place());
            }
            return Optional.empty();
        }
        if (report.get().length > Swim.MAX_REPORT || !Arrays.equals(Alive.hash(report.get()), alive.hash())) {
            return Optional.empty();
        }
        reports.end(alive.place());
        return Optional.of(alive.report().isPresent() ? alive : alive.with(report.get()));
    }

    /// Asks for the reports that the last news lacked.
    void ask(Neighbour from) {
        if (!lacking.isEmpty()) {
            output.send(from.place, new Message.Want(List.copyOf(lacking), List.of()));
            lacking.clear();
        }
    }

    void give(Message.Want want, Neighbour to) {
        List<Alive> words = new ArrayList<>();
        int bytes = 0;
        for (long place : want.words()) {
            Alive alive = members.get(place).orElse(null);
            if (alive == null) {
                continue;
            }
            words.add(alive);
            bytes += alive.report().orElseThrow().length;
            if (bytes >= FULL) {
                output.send(to.place, new Message.News(List.copyOf(words), List.of()));
                words.clear();
                bytes = 0;
            }
        }
        List<Suspicion> doubts = want.doubts().stream().flatMap(this::suspicion).toList();
        if (!words.isEmpty() || !doubts.isEmpty()) {
            output.send(to.place, new Message.News(words, doubts));
        }
    }

    private Stream<Suspicion> suspicion(long place) {
        return suspicions.get(place).stream().map(Case::told);
    }

    /// Two sums in turn that differ: what was on its way has arrived.
    void check(Neighbour from, long sum) {
        if (sum == 0) {
            return;
        }
        boolean differs = sum != members.sum();
        if (differs && from.differs && Long.compareUnsigned(self, from.place) < 0) {
            output.send(from.place, new Message.Sums(members.sums()));
            differs = false;
        }
        from.differs = differs;
    }

    void compare(long[] sums, Neighbour from) {
        Message.Held held = comparison.differing(sums);
        if (held.parts() != 0) {
            output.send(from.place, held);
        }
    }

    void compare(Message.Held held, Neighbour from) {
        Message.Want want = comparison.compare(held, from);
        waiting = true;
        want(from.place, want.words(), want.doubts());
    }

    private void want(long from, List<Long> words, List<Long> doubts) {
        for (int i = 0; i < Math.max(words.size(), doubts.size()); i += Message.MAX_NEWS) {
            output.send(from, new Message.Want(part(words, i), part(doubts, i)));
        }
    }

    private static List<Long> part(List<Long> all, int from) {
        return all.subList(Math.min(from, all.size()), Math.min(from + Message.MAX_NEWS, all.size()));
    }

    /// Sends pending updates, and heartbeats to the neighbours that have received nothing for a while.
    void flush(long now) {
        reports.late(now).forEach((source, places) -> {
            if (neighbours.get(source) != null && neighbours.get(source).linked) {
                want(source, places, List.of());
            }
        });
        waiting = false;
        for (Neighbour one : neighbours.all()) {
            if (!one.linked) {
                one.words.clear();
                one.doubts.clear();
            } else if (!one.words.isEmpty() || !one.doubts.isEmpty()) {
                output.send(
                        one.place,
                        new Message.News(
                                take(one.words, place -> members.get(place).map(Alive::withoutReport).stream()),
                                take(one.doubts, this::suspicion)));
                // Only a heartbeat announces the pace, so one that is due for that is not put off.
                if (neighbours.knowsPace(one)) {
                    neighbours.schedule(one, 1, now);
                }
                waiting |= !one.words.isEmpty() || !one.doubts.isEmpty();
            } else if (now >= one.nextBeat) {
                boolean sums = !one.watched || one.beats++ % SUM_EVERY == 0;
                output.send(one.place, neighbours.beat(one, sums ? members.sum() : 0));
                neighbours.schedule(one, one.watched ? 1 : SUM_EVERY, now);
            }
        }
    }

    private static <T> List<T> take(Set<Long> places, Function<Long, Stream<T>> what) {
        List<T> taken = new ArrayList<>();
        Iterator<Long> next = places.iterator();
        for (int i = 0; i < Message.MAX_NEWS && next.hasNext(); i++) {
            what.apply(next.next()).forEach(taken::add);
            next.remove();
        }
        return taken;
    }
}
