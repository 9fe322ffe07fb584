package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import network.mycelium.ram.Guest;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.Standby;

/// A QEMU that has all but a state.
final class Waiting implements Standby {
    private static final System.Logger LOG = System.getLogger(Waiting.class.getName());

    private final Hull hull;
    private final Function<Hull, Machine> running;
    private boolean over;

    /// @param running takes it when it runs
    Waiting(Hull hull, Function<Hull, Machine> running) {
        this.hull = hull;
        this.running = running;
    }

    @Override
    public Path memory() {
        return hull.memory();
    }

    @Override
    public void write(long offset, ByteBuffer data) throws IOException {
        hull.devices.write(offset, data);
    }

    @Override
    public void zero(GuestDisk.Range range) throws IOException {
        hull.devices.zero(range);
    }

    @Override
    public boolean isReady() {
        return hull.runs();
    }

    @Override
    public Guest resume(byte[] devices) throws IOException {
        return start(devices);
    }

    Machine start(byte[] devices) throws IOException {
        if (over) {
            throw new IOException(hull.name() + " runs already, or was given up");
        }
        DeviceState.give(hull, devices);
        // From here on it is a machine as any other: if it ends, it is started again from its disk.
        Files.delete(hull.sockets.waiting());
        hull.devices.runs();
        hull.call("cont", Map.of());
        over = true;
        return running.apply(hull);
    }

    @Override
    public void close() {
        if (!over) {
            over = true;
            try {
                hull.remove();
            } catch (IOException e) {
                // The runtime removes it when the node starts anew.
                LOG.log(System.Logger.Level.WARNING, "{0} is not removed whole: {1}", hull.name(), e.getMessage());
            }
        }
    }
}
