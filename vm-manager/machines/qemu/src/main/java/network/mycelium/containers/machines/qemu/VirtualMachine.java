package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.ram.Guest;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestMemory;
import network.mycelium.ram.GuestOutput;

/// A virtual machine that runs on this node. Thread-safe, but for what [Guest] says. Each call ends in time, whatever
/// its guest and its QEMU do.
public final class VirtualMachine implements Guest {
    private final QemuProcess qemuProcess;
    private final String deployment;
    private final Runnable forget;
    /// Pausing is exclusive: replication and snapshots take turns.
    private final Semaphore alone = new Semaphore(1);
    /// How often any caller has resumed the VM.
    private final AtomicLong turns = new AtomicLong();

    /// @param forget called when it is of no concern to this node's process any more
    VirtualMachine(QemuProcess qemuProcess, String deployment, Runnable forget) {
        this.deployment = deployment;
        this.qemuProcess = qemuProcess;
        this.forget = forget;
    }

    @Override
    public String name() {
        return qemuProcess.name();
    }

    @Override
    public String deployment() {
        return deployment;
    }

    /// See [Devices#isGuestUp].
    public boolean isGuestUp() {
        return qemuProcess.devices.isGuestUp();
    }

    public MachineSpec spec() {
        return qemuProcess.description.spec();
    }

    /// In which its QEMU runs: its logs are the machine's console, its usage is that of both. Ending it is as pulling
    /// the plug; see [#stop].
    public Container container() {
        return qemuProcess.container;
    }

    @Override
    public byte[] description() {
        return qemuProcess.description.bytes(qemuProcess.devices.origin());
    }

    @Override
    public GuestMemory memory() {
        return new GuestMemory(qemuProcess.memory(), spec().memoryBytes(), qemuProcess.container.pid());
    }

    @Override
    public GuestDisk disk() {
        return qemuProcess.devices.disk();
    }

    @Override
    public GuestOutput output() {
        return qemuProcess.devices.output();
    }

    @Override
    public void pause() throws IOException {
        pauseAlone();
    }

    /// @return for [#stoodStill]
    long pauseAlone() throws IOException {
        try {
            if (!alone.tryAcquire(QemuProcess.QUICK.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException(name() + " is paused by another operation; try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for " + name(), e);
        }
        boolean done = false;
        try {
            qemuProcess.devices.paused(true);
            qemuProcess.call("stop", Map.of());
            qemuProcess.devices.settle();
            done = true;
            return turns.get();
        } finally {
            if (!done) {
                alone.release();
            }
        }
    }

    @Override
    public byte[] devices() throws IOException {
        return DeviceState.take(qemuProcess);
    }

    @Override
    public void resume() throws IOException {
        turns.incrementAndGet();
        try {
            qemuProcess.call("cont", Map.of());
        } finally {
            qemuProcess.devices.paused(false);
            alone.drainPermits();
            alone.release();
        }
    }

    @Override
    public boolean hasFailed() {
        return qemuProcess.hasFailed();
    }

    /// Whether its QEMU left the last call without an answer, and one more now. Returns at once if it answered.
    public boolean hangs() {
        return qemuProcess.hangs();
    }

    /// Whether the VM was not resumed since [#pauseAlone] returned this turn.
    boolean stoodStill(long turn) {
        return turns.get() == turn;
    }

    /// Saves a snapshot in a directory, for [Machines#restore]. The VM is paused briefly.
    ///
    /// @param folder must not exist yet
    public Snapshot snapshot(Path folder) throws IOException {
        return Snapshot.take(this, folder, true);
    }

    /// Saves a snapshot of a VM that will be [removed][#remove] now and soon resume with its current disk. The VM
    /// stays paused.
    public Snapshot suspend(Path folder) throws IOException {
        qemuProcess.toEnd();
        return Snapshot.take(this, folder, false);
    }

    /// Its serial console, for people at a terminal. Several may be there at once; closing it leaves the machine as it
    /// is.
    public Attached console() throws RuntimeFault {
        return qemuProcess.container.attach();
    }

    /// Presses its power button, and after a while pulls the plug. Returns when it has ended; it is not started again.
    ///
    /// @param patience the grace period for its operating system to shut down
    public void stop(Duration patience) throws IOException {
        qemuProcess.toEnd();
        try {
            if (qemuProcess.runs()) {
                // A paused VM would not react.
                resume();
                qemuProcess.call("system_powerdown", Map.of());
                qemuProcess.monitor().ended().get(patience.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (IOException | TimeoutException | ExecutionException e) {
            // It does not listen.
            System.getLogger(VirtualMachine.class.getName())
                    .log(System.Logger.Level.INFO, "{0} did not shut down and is killed", name());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            qemuProcess.container.stop();
        } catch (RuntimeFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Ends it at once if it runs, and removes all of it but its logs: its container, its sockets, and what was written
    /// to its disk.
    public void remove() throws IOException {
        qemuProcess.remove();
        forget.run();
    }

    /// Lets it run on, for the next process of this node.
    public void leave() throws IOException {
        qemuProcess.leave();
        forget.run();
    }

    /// A VM does not resume by itself after a disk failure, or if the process that paused it died.
    void wake() throws IOException {
        if (!Boolean.TRUE.equals(qemuProcess.call("query-status", Map.of()).get("running"))) {
            resume();
        }
    }

    QemuProcess qemuProcess() {
        return qemuProcess;
    }
}
