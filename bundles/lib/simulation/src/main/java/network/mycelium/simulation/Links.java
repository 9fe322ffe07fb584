package network.mycelium.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;

/// What lies between nodes: delay, bandwidth of each node's uplink, loss, duplication, and cuts. A cut has a direction,
/// so one-way cuts and bridges (two halves that do not hear each other, and a node that hears both) can be made.
public final class Links {
    /// @param nearest smallest delay of a pair, one way
    /// @param farthest largest delay of a pair
    /// @param loss part of the packets that are lost; on streams it shows as the time until they are sent again
    /// @param duplication part of the messages that arrive twice; never on streams
    /// @param streams whether messages arrive once and in order, as over TCP; else each has a delay of its own
    /// @param bytesPerSecond of each node's uplink
    public record Conditions(
            Duration nearest,
            Duration farthest,
            double loss,
            double duplication,
            boolean streams,
            long bytesPerSecond) {
        /// Streams between nodes all over the world on ordinary lines.
        public static final Conditions INTERNET =
                new Conditions(Duration.ofMillis(10), Duration.ofMillis(150), 0.01, 0, true, 2_500_000);
        /// Streams within one building.
        public static final Conditions LOCAL =
                new Conditions(Duration.ofNanos(100_000), Duration.ofMillis(1), 0, 0, true, 100_000_000);

        /// The same nodes with datagrams in place of streams.
        public Conditions datagrams(double loss, double duplication) {
            return new Conditions(nearest, farthest, loss, duplication, false, bytesPerSecond);
        }
    }

    private static final long RETRANSMISSION_MICROS = 200_000;
    private static final int PACKET = 1400;

    /// From one node to another, on streams.
    private static final class Route {
        private final long delay;
        private long lastArrival;

        private Route(long delay) {
            this.delay = delay;
        }
    }

    private final Simulation simulation;
    private final Conditions conditions;
    private final Map<Long, Route> ways = new HashMap<>();
    private final Map<Integer, Long> uplinkFree = new HashMap<>();
    private final Map<Integer, Integer> sides = new HashMap<>();
    private final Set<Long> cuts = new HashSet<>();

    public Links(Simulation simulation, Conditions conditions) {
        this.simulation = simulation;
        this.conditions = conditions;
    }

    /// Puts a node on a side of the partition; nodes of different sides do not hear each other. All begin on side 0.
    public void side(int node, int side) {
        sides.put(node, side);
    }

    /// Lets nothing through from one node to another; the other direction stays as it is.
    public void cut(int from, int to) {
        cuts.add(pair(from, to));
    }

    /// Ends a cut in one direction.
    public void mend(int from, int to) {
        cuts.remove(pair(from, to));
    }

    /// Ends all cuts, and puts all nodes on one side.
    public void heal() {
        cuts.clear();
        sides.clear();
    }

    /// Whether anything gets from one node to another now.
    public boolean carries(int from, int to) {
        return !cuts.contains(pair(from, to)) && sides.getOrDefault(from, 0).equals(sides.getOrDefault(to, 0));
    }

    /// Sends a message. What is under way when its link is cut is lost.
    ///
    /// @param arrival what happens when it arrives: once, twice or never
    public void send(int from, int to, int bytes, Runnable arrival) {
        int copies = !conditions.streams() && chance(conditions.duplication()) ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            micros(from, to, bytes)
                    .ifPresent(micros -> simulation.after(micros, () -> {
                        if (carries(from, to)) {
                            arrival.run();
                        }
                    }));
        }
    }

    private OptionalLong micros(int from, int to, int bytes) {
        if (!carries(from, to)) {
            return OptionalLong.empty();
        }
        long now = simulation.nowMicros();
        long begin = Math.max(now, uplinkFree.getOrDefault(from, 0L));
        long sent = begin + bytes * 1_000_000L / conditions.bytesPerSecond();
        uplinkFree.put(from, sent);
        int lost = 0;
        for (int packet = 0; packet <= bytes / PACKET; packet++) {
            lost += chance(conditions.loss()) ? 1 : 0;
        }
        if (!conditions.streams()) {
            return lost > 0 ? OptionalLong.empty() : OptionalLong.of(sent + anyDelay() - now);
        }
        Route way = ways.get(pair(from, to));
        if (way == null) {
            Route back = ways.get(pair(to, from));
            way = new Route(back == null ? anyDelay() : back.delay);
            ways.put(pair(from, to), way);
        }
        way.lastArrival = Math.max(sent + way.delay + lost * RETRANSMISSION_MICROS, way.lastArrival);
        return OptionalLong.of(way.lastArrival - now);
    }

    private boolean chance(double part) {
        return part > 0 && simulation.random().nextDouble() < part;
    }

    private long anyDelay() {
        long nearest = conditions.nearest().toNanos() / 1000;
        long farthest = conditions.farthest().toNanos() / 1000;
        Random random = simulation.random();
        return nearest + (farthest == nearest ? 0 : random.nextLong(farthest - nearest));
    }

    /// One number for each pair, and such that the hashes of a Long differ as well.
    private static long pair(int from, int to) {
        return ((long) from << 32 | to) * 0x9E3779B97F4A7C15L;
    }
}
