package network.mycelium.libp2p.core.congestion;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import network.mycelium.libp2p.TrafficClass;

/// Connections that always have data, behind one bottleneck with an unlimited queue. Time passes in milliseconds.
final class SimulatedUplink {
    private static final long MILLISECOND = 1_000_000;

    private record Response(int probe, long at) {}

    final class Sender {
        private final CongestionControl control = new CongestionControl();
        private final Deque<Response> responses = new ArrayDeque<>();
        private final TrafficClass traffic;
        private int probes;
        private double lastArrival = Double.NEGATIVE_INFINITY;
        long bytes;

        private Sender(TrafficClass traffic) {
            this.traffic = traffic;
            probe(0);
        }

        private void step() {
            while (!responses.isEmpty() && responses.getFirst().at <= now) {
                control.answered(responses.removeFirst().probe, now * MILLISECOND);
            }
            control.share(senders.size());
            for (int size; (size = Math.min(65_000, control.allowance(traffic, now * MILLISECOND))) > 0; ) {
                bytes += size;
                busyUntil = Math.max((double) now, busyUntil) + size / bytesPerMillisecond;
                if (control.sent(traffic, size, now * MILLISECOND)) {
                    probe(size);
                }
            }
            if (control.isStalled(now * MILLISECOND)) {
                probe(0);
            }
        }

        private void probe(int size) {
            control.probed(++probes, now * MILLISECOND);
            double arrival = Math.max((double) now, busyUntil) + roundTrip / 2.0;
            if (random.nextDouble() < loss * size / 1350) {
                arrival += 1.5 * roundTrip;
            }
            // TCP delivers in order.
            lastArrival = Math.max(lastArrival, arrival);
            long answered = (long) lastArrival;
            while (!runs(answered + receiverPhase)) {
                answered++;
            }
            if (random.nextDouble() >= droppedResponses) {
                responses.addLast(new Response(probes, answered + roundTrip / 2));
            }
        }
    }

    private final Random random;
    private final double bytesPerMillisecond;
    private final List<Sender> senders = new ArrayList<>();
    private final int receiverPhase;
    private long now;
    private double busyUntil;
    long roundTrip;
    /// Of packets.
    double loss;
    double droppedResponses;
    /// The milliseconds of each 100 in which both ends run.
    int cpuShare = 100;

    /// @param busy the part of the time in which the link sent
    /// @param queue the 95th percentile of the queue, in milliseconds
    record Outcome(double busy, double queue) {}

    SimulatedUplink(long seed, double megabits, long roundTrip) {
        this.random = new Random(seed);
        this.bytesPerMillisecond = megabits * 125;
        this.roundTrip = roundTrip;
        this.receiverPhase = random.nextInt(100);
        this.now = random.nextInt(1_000_000) - 500_000L;
        this.busyUntil = (double) now;
    }

    Sender add(TrafficClass traffic) {
        var sender = new Sender(traffic);
        senders.add(sender);
        return sender;
    }

    private boolean runs(long time) {
        return Math.floorMod(time, 100) < cpuShare;
    }

    Outcome run(int seconds) {
        double[] queues = new double[seconds * 1000];
        int busy = 0;
        for (int i = 0; i < queues.length; i++, now++) {
            if (runs(now)) {
                senders.forEach(Sender::step);
            }
            queues[i] = Math.max(0, busyUntil - now);
            busy += queues[i] > 0 ? 1 : 0;
        }
        Arrays.sort(queues);
        return new Outcome((double) busy / queues.length, queues[queues.length * 95 / 100]);
    }
}
