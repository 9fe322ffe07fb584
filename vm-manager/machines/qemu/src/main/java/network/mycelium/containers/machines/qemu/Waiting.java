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

    private final QemuProcess qemuProcess;
    private final Function<QemuProcess, VirtualMachine> running;
    private boolean over;

    /// @param running takes it when it runs
    Waiting(QemuProcess qemuProcess, Function<QemuProcess, VirtualMachine> running) {
        this.qemuProcess = qemuProcess;
        this.running = running;
    }

    @Override
    public Path memory() {
        return qemuProcess.memory();
    }

    @Override
    public void write(long offset, ByteBuffer data) throws IOException {
        qemuProcess.devices.write(offset, data);
    }

    @Override
    public void zero(GuestDisk.Range range) throws IOException {
        qemuProcess.devices.zero(range);
    }

    @Override
    public boolean isReady() {
        return qemuProcess.runs();
    }

    @Override
    public Guest resume(byte[] devices) throws IOException {
        return start(devices);
    }

    VirtualMachine start(byte[] devices) throws IOException {
        if (over) {
            throw new IOException(qemuProcess.name() + " is already running, or was abandoned");
        }
        DeviceState.give(qemuProcess, devices);
        // From here on it is a machine as any other: if it ends, it is started again from its disk.
        Files.delete(qemuProcess.sockets.waiting());
        qemuProcess.devices.runs();
        qemuProcess.call("cont", Map.of());
        over = true;
        return running.apply(qemuProcess);
    }

    @Override
    public void close() {
        if (!over) {
            over = true;
            try {
                qemuProcess.remove();
            } catch (IOException e) {
                // The runtime removes it when the node restarts.
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot remove {0} completely: {1}",
                        qemuProcess.name(),
                        e.getMessage());
            }
        }
    }
}
