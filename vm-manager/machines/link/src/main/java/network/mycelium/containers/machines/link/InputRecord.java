package network.mycelium.containers.machines.link;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The packets that arrive for a paused VM. If it resumes on another node, they follow it, and its clients need not
/// wait for a retransmission. Thread-safe.
final class InputRecord {
    /// Later packets are not recorded.
    static final int MAX_BYTES = 256 << 10;

    private final List<byte[]> packets = new ArrayList<>();
    private int bytes;
    private boolean isRecording;

    /// Null until the VM has moved.
    private Consumer<ByteBuffer> target;

    synchronized void record(boolean isOn) {
        isRecording = isOn;
        packets.clear();
        bytes = 0;
    }

    /// @return whether the packet is for the VM on this node
    synchronized boolean accept(ByteBuffer packet) {
        if (target != null) {
            target.accept(packet);
            return false;
        }
        if (isRecording && bytes + packet.remaining() <= MAX_BYTES) {
            byte[] copy = new byte[packet.remaining()];
            packet.get(packet.position(), copy);
            packets.add(copy);
            bytes += copy.length;
        }
        return true;
    }

    synchronized void divert(Consumer<ByteBuffer> to) {
        target = to;
        packets.forEach(packet -> to.accept(ByteBuffer.wrap(packet)));
        record(false);
    }
}
