package network.mycelium.containers.machines.link;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import network.mycelium.ram.GuestOutput;

/// Buffers the output of a VM that may not be released yet. Thread-safe; packets leave in the order of their arrival.
final class OutputBuffer implements GuestOutput {
    /// From here on the machine's sending waits.
    static final int MOST = 4 << 20;

    private record Waiting(long part, byte[] packet) {}

    private final Consumer<ByteBuffer> outward;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private boolean holding;
    private long part = 1;
    private int bytes;

    OutputBuffer(Consumer<ByteBuffer> outward) {
        this.outward = outward;
    }

    synchronized void take(ByteBuffer packet) {
        if (!holding) {
            outward.accept(packet);
            return;
        }
        byte[] copy = new byte[packet.remaining()];
        packet.get(copy);
        waiting.add(new Waiting(part, copy));
        bytes += copy.length;
    }

    synchronized boolean full() {
        return bytes >= MOST;
    }

    @Override
    public synchronized void hold() {
        holding = true;
    }

    @Override
    public synchronized long mark() {
        return part++;
    }

    @Override
    public synchronized void release(long mark) {
        while (!waiting.isEmpty() && waiting.element().part <= mark) {
            byte[] packet = waiting.remove().packet;
            bytes -= packet.length;
            outward.accept(ByteBuffer.wrap(packet));
        }
    }

    @Override
    public synchronized void flow() {
        holding = false;
        release(Long.MAX_VALUE);
    }
}
