package network.mycelium.containers.provider.run;

import java.time.Duration;
import java.util.Optional;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.containers.provider.driver.RuntimeTask;
import network.mycelium.containers.runtime.Container;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;

/// A container of this node with all that belongs to it. Changed by the thread of its deployment alone; read by any.
final class Running implements AutoCloseable {
    /// The protocol by which other nodes reach it.
    static final String PROTOCOL = "/mycelium/tcp/1";

    private final Container container;
    private final int number;
    private final RuntimeTask task;

    private volatile Deployment deployment;
    private Registration registration;
    private volatile boolean serving;
    private volatile boolean withdrawn;
    private volatile boolean kept;
    /// When it may end, by `System.nanoTime`, after nobody is sent there any more.
    private long end;
    /// Which run of the program was seen last, and since when.
    private int run = -1;
    private long runNanos;

    Running(RuntimeTask task) {
        this.task = task;
        this.container = task.container();
        this.deployment = task.deployment();
        this.number = task.number();
    }

    Container container() {
        return container;
    }

    Deployment deployment() {
        return deployment;
    }

    /// Something changed that leaves the container as it is.
    void deployment(Deployment changed) {
        deployment = changed;
    }

    /// See [RuntimeTask#bootProblem].
    String bootProblem() {
        return task.bootProblem().get();
    }

    int number() {
        return number;
    }

    /// How long the present run of its program has been observed.
    Duration uptime() {
        if (run != container.restarts()) {
            run = container.restarts();
            runNanos = System.nanoTime();
        }
        return Duration.ofNanos(System.nanoTime() - runNanos);
    }

    /// For the addresses and for people; empty once nobody is to be sent there.
    Optional<LocalReplica> replica() {
        return withdrawn
                ? Optional.empty()
                : Optional.of(new LocalReplica(
                        deployment, deployment.replicaName(number), number, task.address(), serving, container.id()));
    }

    /// Tells all nodes whether it serves.
    ///
    /// @return whether that is news
    boolean serve(boolean now, Directory directory) {
        if (withdrawn || now == serving && (registration != null || !now)) {
            return false;
        }
        if (registration == null) {
            registration = directory.register(
                    new Service(deployment.key(), PROTOCOL, AnnouncedReplica.attributes(deployment, number)));
        } else {
            registration.health(now ? Health.PASSING : Health.CRITICAL);
        }
        serving = now;
        return true;
    }

    /// From now on nobody is sent there; who is there may finish until `endsAt`.
    void withdraw(long endsAt) {
        if (!withdrawn) {
            withdrawn = true;
            end = endsAt;
            if (registration != null) {
                registration.close();
            }
        }
    }

    boolean isWithdrawn() {
        return withdrawn;
    }

    /// Nanoseconds that it still has, less than one if it may end.
    long left() {
        return end - System.nanoTime();
    }

    /// Whether it can run on without the node's process. A fencing lease ends with a clean stop, and the process serves
    /// the disks of VMs and the volumes that other nodes store.
    boolean outlivesNode() {
        return !withdrawn
                && deployment.driver().name().equals(Driver.CONTAINER)
                && !deployment.singleton()
                && deployment.volumes().stream()
                        .noneMatch(one -> one.kind() == Volume.Kind.REPLICATED || one.kind() == Volume.Kind.NETWORK);
    }

    /// Leaves the container and its resources for the next process, whatever is called from now on.
    void keep() {
        kept = true;
    }

    /// Has it end without delay.
    void kill() {
        if (!kept) {
            container.kill();
        }
    }

    /// Ends it, and gives back what it had.
    @Override
    public void close() {
        withdraw(System.nanoTime());
        if (!kept) {
            task.close();
        }
    }
}
