package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.component.fence.Fencing;
import network.mycelium.containers.machines.qemu.VirtualMachine;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.FenceFile;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.Standby;

/// A VM on this node, which either runs it or is its standby (docs/adr/0036). A VM without `ramBackup` has a standby
/// only while it is migrated. Thread-safe.
public final class Endophyte implements Replication.Owner {
    private static final Logger LOG = System.getLogger(Endophyte.class.getName());
    /// How long the other node has to acquire the fencing lease after a migration.
    private static final Duration MOVED = Duration.ofSeconds(10);
    /// By then the component `ram` is loaded where it can be.
    private static final Duration RAM = Duration.ofSeconds(20);
    /// What waits for its state ends so long after this process.
    private static final Duration WAITING = Duration.ofSeconds(10);
    /// The timeout of a migration while this node is stopping.
    private static final Duration MOVE = Duration.ofSeconds(5);
    /// For a reloaded bundle to adopt a detached VM, which has neither disk nor network meanwhile.
    private static final Duration DETACHED = Duration.ofMinutes(1);

    private final MachineEngine engine;
    private final String name;
    private final VmFence right;
    private final Path fence;
    private final CopyElsewhere elsewhere;
    private final PeriodicTasks tasks;
    private final long begun = System.nanoTime();

    private volatile boolean closed;
    /// Whether it is to run here no more.
    private volatile boolean leaving;
    /// Null while it does not run here.
    private volatile VirtualMachine machine;
    /// Called once the last copy is gone; null while it is to have any.
    private volatile Runnable uncopied;
    private volatile WantedVm wanted;

    /// Guarded by this, as all below: null while there is none here.
    private StandbyVm copy;
    private MachineSpec spec;
    private boolean prepared;
    private final StartGate gate;

    /// @param name of the machine
    /// @param instance of its deployment
    /// @param fence a file that tells the machine's watchdog how long it may run
    /// @param elsewhere its copy, while it runs here
    Endophyte(
            MachineEngine engine, Fencing fencing, String name, String instance, Path fence, CopyElsewhere elsewhere) {
        this.engine = engine;
        this.name = name;
        this.right = new VmFence(fencing, instance, name);
        this.fence = fence;
        this.elsewhere = elsewhere;
        this.tasks = new PeriodicTasks(name);
        this.gate = new StartGate(engine.disks().ownership(), elsewhere.places()::nodes, System::nanoTime);
    }

    Endophyte start() throws IOException {
        Files.createDirectories(fence.getParent());
        renew();
        tasks.start("fence", this::renew);
        tasks.start("care", this::look);
        return this;
    }

    private void renew() throws IOException {
        FenceFile.write(fence, machine == null ? WAITING : right.left());
    }

    String name() {
        return name;
    }

    /// Why the machine here would not survive this node; empty if it would, or runs elsewhere.
    String problem() {
        return machine == null ? "" : tasks.problem();
    }

    public Path fence() {
        return fence;
    }

    public long token() {
        return right.token();
    }

    /// Starts the VM if no other node has it, or returns the one that failed over to this node.
    ///
    /// @return empty while this node stands by
    /// @throws UnfitException if it cannot run here
    /// @throws IOException in one line for people
    public Optional<VirtualMachine> run(MachineSpec as, WantedVm how)
            throws IOException, UnfitException, InterruptedException {
        if (!isToStart(as, how) || !mayStart(how)) {
            return Optional.ofNullable(machine);
        }
        try {
            elsewhere.places().standbys(List.of());
            machine = engine.start(as, how);
            return Optional.of(machine);
        } catch (UnfitException e) {
            right.release();
            throw e;
        }
    }

    /// Takes over the VM that an earlier process or bundle left running, once its fencing lease is free.
    public VirtualMachine adopt(MachineSpec as, WantedVm how) throws IOException, UnfitException, InterruptedException {
        if (!elsewhere.places().standbys().isEmpty()) {
            throw new IOException("its standby may have taken over");
        }
        synchronized (this) {
            spec = as;
            wanted = how;
        }
        right.await(DETACHED);
        machine = engine.adopt(name, how);
        return machine;
    }

    /// Asks the gate again, because another node may have reported a newer disk while the lease was acquired.
    private boolean mayStart(WantedVm how) throws IOException {
        return right.take() && isOpen(how);
    }

    private synchronized boolean isOpen(WantedVm how) throws IOException {
        if (machine != null || copy != null) {
            return false;
        }
        boolean isOpen = gate.isOpen(how.claim());
        if (!isOpen) {
            right.release();
        }
        return isOpen;
    }

    /// The health of this node's place while the VM does not run here.
    public synchronized Health standsBy(String document) {
        if (copy != null) {
            return isReplicated() && copy.isComplete()
                    ? new Health(State.HEALTHY, "", document)
                    : new Health(State.STARTING, "it receives the VM's memory and disk", document);
        }
        if (isReplicated() && elsewhere.places().isSpare()) {
            return new Health(State.UNFIT, "two other nodes have it", document);
        }
        return gate.health(engine.runsElsewhere(wanted.deployment()), document);
    }

    private boolean isToStart(MachineSpec as, WantedVm how) throws IOException, UnfitException, InterruptedException {
        boolean first;
        synchronized (this) {
            first = !prepared || !as.equals(spec);
            // A failed check of the new specification must be repeated.
            prepared &= !first;
            spec = as;
            wanted = how;
        }
        if (first && machine == null) {
            engine.prepare(as, how);
        }
        // A VM that has just crashed here fails over to its standby.
        boolean hasCopy = elsewhere.isReady();
        synchronized (this) {
            prepared = true;
            boolean isReady = elsewhere.isPossible() || System.nanoTime() - begun > RAM.toNanos();
            return !hasCopy && isOpen(how) && isReady;
        }
    }

    /// The machine that ran here is gone, and may start again.
    public void ended() {
        elsewhere.ended();
        synchronized (this) {
            gate.reset();
            machine = null;
        }
    }

    /// Creates the standby of the VM.
    synchronized Standby standby(byte[] description) throws IOException {
        if (!isWanted() || !prepared) {
            throw new IOException(name + " is not expected here now");
        } else if (machine != null || copy != null) {
            throw new IOException(name + " still has a VM on this node");
        }
        Description running = Description.read(description);
        if (!running.spec().resumesAs(spec)) {
            throw new IOException(name + " is being changed");
        }
        gate.admitStandby(engine.incompatibility(running));
        copy = new StandbyVm(this, right, engine.standby(spec, description, wanted));
        return copy;
    }

    synchronized boolean isHere() {
        return machine != null || copy != null;
    }

    boolean isReplicated() {
        return wanted != null && wanted.deployment().hasCopy();
    }

    boolean runs() {
        return machine != null;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isWanted() {
        return !closed && !leaving;
    }

    synchronized void wentOn(VirtualMachine here) {
        machine = here;
        copy = null;
    }

    synchronized void lost(StandbyVm one) {
        if (copy == one) {
            copy = null;
            gate.reset();
        }
    }

    /// Migrates the VM to its standby if it must leave this node. Returns when that has succeeded or failed.
    public void handOver() {
        if (leaving && elsewhere.isReady()) {
            try {
                elsewhere.migrate(MOVE);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "{0} stops with this node: {1}", name, e.getMessage());
            }
        }
    }

    /// @param now whether it is to run here no more
    void leaving(boolean now) {
        leaving = now;
    }

    /// The machine runs here without a copy from now on, and under the fence of its deployment alone.
    ///
    /// @param then called once there is no copy any more; null if it is to have one after all
    void uncopied(Runnable then) {
        uncopied = then;
    }

    boolean isUncopied() {
        return uncopied != null;
    }

    CopyElsewhere elsewhere() {
        return elsewhere;
    }

    /// Sees to it that the machine here has its fence, and a copy.
    private void look() throws IOException {
        Runnable then = uncopied;
        if (then != null && !isHere() && elsewhere.find().isEmpty()) {
            then.run();
            return;
        }
        flushCopy();
        VirtualMachine runs = machine;
        if (runs != null && !isEnding() && right.blocksRestart(runs.container())) {
            end("its fencing lease expired");
        }
        if (runs == null || runs.container().state() != Container.State.RUNNING) {
            return;
        }
        right.settle();
        Optional<Replica> replica = elsewhere.find();
        if (replica.isPresent()) {
            if (elsewhere.isLost(replica.get(), isReplicated())) {
                end("its standby may have taken over");
            }
        } else if (!isEnding()) {
            lookAlone(runs);
        }
    }

    private void lookAlone(VirtualMachine runs) throws IOException {
        if (runs.hangs()) {
            end("its QEMU does not respond");
        } else if (elsewhere.places().isOwnedElsewhere()) {
            end("another node has its current disk");
        } else if (!isReplicated() && elsewhere.places().target().isEmpty()) {
            elsewhere.places().standbys(List.of());
            tasks.recovered();
        } else if (right.isSettled() && !right.holdsCopies() && !leaving && elsewhere.isPossible()) {
            elsewhere.make(runs, this);
            tasks.recovered();
        }
    }

    private synchronized boolean isEnding() {
        return gate.isPaused();
    }

    private void flushCopy() throws IOException {
        Optional<NodeDevices> devices;
        boolean isComplete;
        synchronized (this) {
            devices = copy == null ? Optional.empty() : engine.disks().attached(name);
            isComplete = copy != null && copy.isComplete();
        }
        if (devices.isPresent()) {
            devices.get().flushCopy(isComplete);
        }
    }

    @Override
    public boolean mayRun() {
        return right.isSettled();
    }

    @Override
    public void unprotected(String why) {
        LOG.log(Level.INFO, "{0} continues on this node without a standby: {1}", name, why);
    }

    @Override
    public void moved() {
        engine.disks().attached(name).ifPresent(elsewhere::forward);
        end("it continues on its standby");
    }

    private void end(String why) {
        LOG.log(Level.INFO, "{0} stops on this node: {1}", name, why);
        VirtualMachine here = machine;
        synchronized (this) {
            gate.pause(MOVED);
        }
        Thread.ofVirtual().name("end of " + name).start(() -> end(here));
    }

    /// @param here null if it has crashed, and is removed already
    private void end(VirtualMachine here) {
        try {
            if (here != null) {
                here.container().stop();
            }
            right.release();
        } catch (RuntimeFault e) {
            // This node keeps the fencing lease, so that no other node starts the VM. The watchdog continues.
            LOG.log(Level.WARNING, "{0} did not stop on this node: {1}", name, e.getMessage());
        }
    }

    /// Nobody wants it here any more.
    ///
    /// @param isReload whether a detached VM may be waiting for this bundle's next activation
    void close(boolean isReload) throws IOException {
        closed = true;
        tasks.close();
        VirtualMachine left = machine;
        if (left != null) {
            // It failed over to this node at the last moment.
            left.remove();
        }
        if (isUncopied()) {
            right.leave();
        } else {
            right.close();
        }
        synchronized (this) {
            if (copy == null && !isUncopied()) {
                engine.forget(name);
            }
        }
        if (isReload) {
            FenceFile.write(fence, DETACHED);
        } else {
            Files.deleteIfExists(fence);
        }
    }
}
