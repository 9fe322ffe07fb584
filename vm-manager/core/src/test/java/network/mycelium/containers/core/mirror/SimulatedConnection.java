package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import network.mycelium.simulation.Machine;

/// An ordered stream from a writer to a copy. After a lost message it delivers nothing more. The copy works through
/// its requests at its own pace, also after the writer has given the connection up.
final class SimulatedConnection {
    private final SimulatedVolume volume;
    private final SimulatedNode from;
    private final SimulatedNode to;
    private final VolumeWriter writer;
    private final long number;
    private final Deque<Request> queue = new ArrayDeque<>();
    /// Messages sent and delivered, to the copy and back.
    private final long[] sent = new long[2];

    private final long[] delivered = new long[2];
    private final Copy copy;
    private Copy.Session session;
    private boolean ended;

    SimulatedConnection(SimulatedVolume volume, SimulatedNode from, SimulatedNode to, long number) {
        this.volume = volume;
        this.from = from;
        this.to = to;
        this.writer = from.writer;
        this.number = number;
        this.copy = to.copy;
    }

    private void transmit(int direction, Machine sender, Machine receiver, Runnable arrival) {
        long sequence = sent[direction]++;
        volume.links.send(
                sender.number(),
                receiver.number(),
                64,
                () -> receiver.receive(() -> {
                    if (delivered[direction] == sequence) {
                        delivered[direction]++;
                        arrival.run();
                    }
                }));
    }

    void send(Request request) {
        transmit(0, from.machine, to.machine, () -> {
            queue.add(request);
            if (queue.size() == 1) {
                schedule();
            }
        });
    }

    private void schedule() {
        boolean stalls = volume.isFaulty && volume.random.nextInt(session == null ? 10 : 2_000) == 0;
        // Flushes must have time to pass a copy that is about to join the in-sync set.
        int usual = volume.isFaulty && queue.peek() instanceof Request.Open ? 400_000 : 2_000;
        to.machine.after(volume.random.nextInt(stalls ? 15_000_000 : usual), () -> {
            serve(queue.poll());
            if (!queue.isEmpty()) {
                schedule();
            }
        });
    }

    private void serve(Request request) {
        if (ended) {
            return;
        }
        try {
            if (copy != to.copy) {
                throw new IOException("connection reset");
            }
            session = session == null ? copy.session() : session;
            volume.extentsSent += request instanceof Request.Extent ? 1 : 0;
            session.apply(request).ifPresent(this::reply);
        } catch (IOException e) {
            reply(new Reply.Failed(e.getMessage()));
        }
    }

    private void reply(Reply reply) {
        ended = reply instanceof Reply.Failed || reply instanceof Reply.Rejected || reply instanceof Reply.Newer;
        transmit(1, to.machine, from.machine, () -> {
            if (from.writer == writer) {
                writer.received(number, reply);
                from.collect();
            }
        });
    }
}
