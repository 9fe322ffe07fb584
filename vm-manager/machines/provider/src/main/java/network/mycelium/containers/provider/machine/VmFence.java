package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingException;
import network.mycelium.containers.runtime.Container;

/// The right of this node to run one machine that has a copy elsewhere: the fence of its deployment, or that of its
/// copies (docs/adr/0036). Thread-safe; what takes a fence may take seconds.
final class VmFence {
    /// So often the fence of the copies is asked for in vain before that of the deployment is left to who has it. This
    /// node itself may be about to have it.
    private static final int REFUSALS = 3;

    private static final Duration RETRY = Duration.ofMillis(500);

    private final Fencing fencing;
    private final String ofDeployment;
    private final String ofCopies;

    /// Null while this node has it not. Changed under the lock of this.
    private volatile Fence deployment;

    /// Guarded by this, as all below: taken here, not by a pair; null if it is not.
    private Fence copies;

    private boolean closed;

    private long copiesUntil;
    private int refusals;

    /// @param instance of the component `containers`
    /// @param machine as its replication calls it
    VmFence(Fencing fencing, String instance, String machine) {
        this.fencing = fencing;
        this.ofDeployment = Fencing.COMPONENT + "containers/" + instance;
        this.ofCopies = "ram/" + machine;
    }

    /// Acquires the lease to start the VM from its disk, which is forbidden while a standby takes over.
    ///
    /// @return false if another node runs it
    /// @throws IOException if nobody can say now
    boolean take() throws IOException {
        settle();
        if (!isSettled()) {
            return false;
        }
        if (holdsCopies()) {
            return true;
        }
        Optional<Fence> taken = acquire(ofCopies);
        if (taken.isPresent()) {
            // A copy of before that had not gone on by then is too late.
            keep(taken.get(), taken.get().left());
        } else {
            refused();
        }
        return taken.isPresent();
    }

    private synchronized void refused() {
        refusals++;
        if (refusals >= REFUSALS) {
            release();
        }
    }

    private synchronized void keep(Fence taken, Duration time) {
        if (closed) {
            taken.close();
            return;
        }
        copies = taken;
        copiesUntil = System.nanoTime() + time.toNanos();
        refusals = 0;
    }

    /// A standby takes over here: under the lease that its pair acquired, or with the other node's consent.
    ///
    /// @throws IOException if it must not
    void goOn() throws IOException {
        if (!holdsCopies()) {
            keep(
                    acquire(ofCopies).orElseThrow(() -> new IOException("another node may run it: it has " + ofCopies)),
                    Duration.ZERO);
        }
    }

    /// Takes the fence of the deployment if it can be had, and gives back that of the copies when its time has come.
    void settle() throws IOException {
        Optional<Fence> taken = isSettled() ? Optional.empty() : acquire(ofDeployment);
        synchronized (this) {
            if (closed) {
                taken.ifPresent(Fence::close);
                return;
            }
            deployment = taken.orElse(deployment);
            if (copies != null && isSettled() && System.nanoTime() - copiesUntil >= 0) {
                copies.close();
                copies = null;
            }
        }
    }

    /// Waits for the fence of the deployment. One that an earlier process held is free when its term ends.
    void await(Duration timeout) throws IOException, InterruptedException {
        long until = System.nanoTime() + timeout.toNanos();
        String why = "another node has its fencing lease";
        while (System.nanoTime() - until < 0) {
            try {
                settle();
            } catch (IOException e) {
                why = e.getMessage();
            }
            if (isSettled()) {
                return;
            }
            Thread.sleep(RETRY);
        }
        throw new IOException(why);
    }

    private Optional<Fence> acquire(String name) throws IOException {
        try {
            return Optional.of(fencing.acquire(name));
        } catch (FencingException e) {
            if (e.kind() == FencingException.Kind.HELD) {
                return Optional.empty();
            }
            throw new IOException("It requires a fencing lease: " + e.getMessage(), e);
        }
    }

    /// Whether this node has the fence of the deployment.
    boolean isSettled() {
        Fence mine = deployment;
        return mine != null && mine.isHeld();
    }

    /// Whether this node has the fence of the copies, by whomever. There can be no new copy so long.
    boolean holdsCopies() {
        return fencing.held(ofCopies).isPresent();
    }

    /// For how long the machine may run.
    Duration left() {
        Fence mine = deployment;
        Duration own = mine == null ? Duration.ZERO : mine.left();
        Duration other = fencing.held(ofCopies).map(Fence::left).orElse(Duration.ZERO);
        return own.compareTo(other) > 0 ? own : other;
    }

    /// Whether the runtime waits in vain to restart a VM. Only a new start acquires the lease again.
    boolean blocksRestart(Container vm) {
        return vm.state() == Container.State.WAITING && left().isZero();
    }

    /// Greater than that of all who ran it before.
    long token() {
        Fence mine = deployment;
        return Math.max(
                mine == null ? 0 : mine.token(),
                fencing.held(ofCopies).map(Fence::token).orElse(0L));
    }

    /// Gives it up, after the machine has ended.
    synchronized void release() {
        refusals = 0;
        for (Fence one : new Fence[] {deployment, copies}) {
            if (one != null) {
                one.close();
            }
        }
        deployment = null;
        copies = null;
    }

    /// Gives up all but the fence of the deployment: the machine has that from now on, without a copy.
    synchronized void leave() {
        closed = true;
        if (copies != null) {
            copies.close();
            copies = null;
        }
    }

    /// The same as [#release] for good: what is still being asked for is given back when it comes.
    synchronized void close() {
        closed = true;
        release();
    }
}
