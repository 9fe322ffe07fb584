package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.component.fence.Fencing;
import network.mycelium.containers.machines.qemu.Machine;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.machine.MachineEngine.Wanted;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.FenceFile;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.Standby;

/// A virtual machine that goes on elsewhere when its node dies. Two nodes have it: one runs it, the other stands by
/// with a copy (docs/adr/0036). This is either of them, for as long as the network wants it here. Safe from any thread.
public final class Endophyte implements Replication.Owner {
    private static final Logger LOG = System.getLogger(Endophyte.class.getName());
    private static final Duration LOOK = Duration.ofMillis(500);
    /// For the other node to get the fence, after a machine went on there.
    private static final Duration MOVED = Duration.ofSeconds(10);
    /// By then the component `ram` is loaded where it can be.
    private static final Duration RAM = Duration.ofSeconds(20);
    /// What waits for its state ends so long after this process.
    private static final Duration WAITING = Duration.ofSeconds(10);
    /// To go on where the copy is, while this node has little time.
    private static final Duration MOVE = Duration.ofSeconds(5);

    private final MachineEngine engine;
    private final String name;
    private final RunRight right;
    private final Path fence;
    private final CopyElsewhere elsewhere;
    private final Thread guard = Thread.ofPlatform().daemon().unstarted(() -> repeat(this::renew));
    private final Thread care = Thread.ofPlatform().daemon().unstarted(() -> repeat(this::look));
    private final long begun = System.nanoTime();

    private volatile boolean closed;
    /// Whether it is to run here no more.
    private volatile boolean leaving;
    /// Null while it does not run here.
    private volatile Machine machine;
    /// Whether the one that is here goes on elsewhere, so that its disk here is a copy.
    private volatile boolean isGone;
    /// Called once the last copy is gone; null while it is to have any.
    private volatile Runnable uncopied;

    /// Guarded by this, as all below: null while there is none here.
    private Copy copy;
    private MachineSpec spec;
    private Wanted wanted;
    private boolean prepared;
    private String problem = "";
    private final StartTurn turn = new StartTurn(System::nanoTime);

    /// @param name of the machine
    /// @param instance of its deployment
    /// @param fence a file that tells the machine's watchdog how long it may run
    /// @param elsewhere its copy, while it runs here
    Endophyte(
            MachineEngine engine, Fencing fencing, String name, String instance, Path fence, CopyElsewhere elsewhere) {
        this.engine = engine;
        this.name = name;
        this.right = new RunRight(fencing, instance, name);
        this.fence = fence;
        this.elsewhere = elsewhere;
    }

    Endophyte start() throws IOException {
        Files.createDirectories(fence.getParent());
        renew();
        guard.setName("fence of " + name);
        guard.start();
        care.setName("care of " + name);
        care.start();
        return this;
    }

    private interface Work {
        void run() throws IOException;
    }

    private void repeat(Work work) {
        while (!closed) {
            try {
                work.run();
            } catch (IOException | RuntimeException e) {
                tell(closed ? "" : String.valueOf(e.getMessage()));
            }
            try {
                Thread.sleep(LOOK);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private synchronized void tell(String what) {
        if (!what.equals(problem) && !what.isEmpty()) {
            LOG.log(Level.WARNING, "{0}: {1}", name, what);
        }
        problem = what;
    }

    private void renew() throws IOException {
        FenceFile.write(fence, machine == null ? WAITING : right.left());
    }

    String name() {
        return name;
    }

    /// Why the machine here would not survive this node; empty if it would, or runs elsewhere.
    synchronized String problem() {
        return machine == null ? "" : problem;
    }

    public Path fence() {
        return fence;
    }

    public long token() {
        return right.token();
    }

    /// Starts the machine if no other node has it, or gives the one that went on here.
    ///
    /// @return empty while this node stands by
    /// @throws UnfitException if it cannot run here
    /// @throws IOException in one line for people
    public Optional<Machine> run(MachineSpec as, Wanted how) throws IOException, UnfitException, InterruptedException {
        if (!isToStart(as, how) || !mayStart(as, how)) {
            return Optional.ofNullable(machine);
        }
        try {
            if (engine.disks().takeCopy(as.name(), as.image(), how.uid(), Instant.now())) {
                LOG.log(Level.WARNING, "{0} starts from a copy of its disk, for its node is gone", name);
            }
            machine = engine.start(as, how);
            return Optional.of(machine);
        } catch (UnfitException e) {
            right.release();
            throw e;
        }
    }

    private boolean mayStart(MachineSpec as, Wanted how) throws IOException {
        boolean isFree;
        try {
            isFree = right.take();
        } catch (IOException e) {
            synchronized (this) {
                turn.waitAnew();
            }
            throw e;
        }
        synchronized (this) {
            // That took a while. Who has a later disk may have come back meanwhile.
            boolean isStill = isFree && turn.isNow(engine.known(as, how));
            if (isStill) {
                turn.close();
            } else if (isFree) {
                right.release();
            }
            return isStill;
        }
    }

    /// How this node does that stands by: well if it can go on with the machine.
    public State standsBy() {
        synchronized (this) {
            if (copy != null && copy.isComplete()) {
                return State.HEALTHY;
            }
        }
        return elsewhere.isSpare() ? State.UNFIT : State.STARTING;
    }

    private boolean isToStart(MachineSpec as, Wanted how) throws IOException, UnfitException, InterruptedException {
        boolean first;
        synchronized (this) {
            first = !prepared || !as.equals(spec);
            spec = as;
            wanted = how;
        }
        if (first && machine == null) {
            engine.prepare(as);
        }
        // One that has just crashed here goes on there.
        boolean hasCopy = elsewhere.isReady();
        synchronized (this) {
            prepared = true;
            boolean isReady = elsewhere.isPossible() || System.nanoTime() - begun > RAM.toNanos();
            return machine == null && copy == null && !hasCopy && turn.isNow(engine.known(as, how)) && isReady;
        }
    }

    /// The machine that ran here is gone, and may start again.
    public void ended() throws IOException {
        try {
            elsewhere.ended();
            if (isGone) {
                noteCopy();
            }
        } finally {
            isGone = false;
            machine = null;
        }
    }

    /// The disk here is as that of the node that has the machine.
    private synchronized void noteCopy() throws IOException {
        engine.copied(spec, wanted);
    }

    /// Makes the same machine, to go on with it.
    synchronized Standby standby(byte[] description) throws IOException {
        if (!isWanted() || !prepared) {
            throw new IOException(name + " is not expected here now");
        } else if (machine != null || copy != null) {
            throw new IOException(name + " has a machine here still");
        } else if (!Description.read(description).spec().equals(spec)) {
            throw new IOException(name + " is being changed");
        }
        copy = new Copy(this, right, engine.standby(spec, description, wanted));
        turn.close();
        return copy;
    }

    synchronized boolean isHere() {
        return machine != null || copy != null;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isWanted() {
        return !closed && !leaving;
    }

    synchronized void wentOn(Machine here) {
        machine = here;
        copy = null;
    }

    synchronized void lost(Copy one) {
        if (copy == one) {
            copy = null;
            turn.copyLost();
        }
    }

    /// Has the machine go on where its copy is, if it is to run here no more. Returns when it does or cannot.
    public void handOver() {
        if (leaving && elsewhere.isReady()) {
            try {
                elsewhere.migrate(MOVE);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "{0} ends with this node: {1}", name, e.getMessage());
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

    /// The copy of the machine here.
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
        lookAtCopy();
        Machine runs = machine;
        if (runs == null || runs.container().state() != Container.State.RUNNING) {
            return;
        }
        right.settle();
        Optional<Replica> replica = elsewhere.find();
        if (replica.isEmpty() && runs.hangs()) {
            LOG.log(Level.WARNING, "{0} starts anew: its QEMU hangs, and it has no copy", name);
            end();
        } else if (replica.isEmpty()) {
            if (right.isSettled() && !right.holdsCopies() && !leaving && elsewhere.isPossible()) {
                elsewhere.make(runs, this);
                tell("");
            }
        } else if (elsewhere.isLost(replica.get())) {
            LOG.log(Level.WARNING, "{0} ends here: its copy may have gone on", name);
            end();
        }
    }

    private synchronized void lookAtCopy() throws IOException {
        if (copy != null && copy.isToBeNoted()) {
            noteCopy();
        }
    }

    @Override
    public boolean mayRun() {
        return right.isSettled();
    }

    @Override
    public void unprotected(String why) {
        LOG.log(Level.INFO, "{0} goes on here without a copy: {1}", name, why);
    }

    @Override
    public void moved() {
        isGone = true;
        end();
    }

    @Override
    public void failed() {
        end();
    }

    private void end() {
        Machine here = machine;
        synchronized (this) {
            turn.pause(MOVED);
        }
        Thread.ofVirtual().name("end of " + name).start(() -> end(here));
    }

    /// @param here null if it has crashed, and is removed already
    private void end(Machine here) {
        try {
            if (here != null) {
                here.container().stop();
            }
            right.release();
        } catch (RuntimeFault e) {
            // Its fence stays here, so that nobody starts another one; the watchdog goes on.
            LOG.log(Level.WARNING, "{0} does not end here: {1}", name, e.getMessage());
        }
    }

    /// Nobody wants it here any more.
    void close() throws IOException {
        closed = true;
        for (Thread each : List.of(guard, care)) {
            // Who gives up a machine that needs no copy is `care` itself, and has more to do.
            if (each != Thread.currentThread()) {
                each.interrupt();
            }
        }
        Machine left = machine;
        if (left != null) {
            // It went on here at the last moment.
            left.remove();
        }
        if (isUncopied()) {
            right.leave();
        } else {
            right.close();
        }
        synchronized (this) {
            turn.close();
            if (copy == null && spec != null && !isUncopied()) {
                engine.forget(spec);
            }
        }
        Files.deleteIfExists(fence);
    }
}
