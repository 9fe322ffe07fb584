package network.mycelium.containers.provider.driver;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.fence.Fence;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.driver.TaskDriver;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.machines.qemu.VirtualMachine;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.Endophyte;
import network.mycelium.containers.provider.machine.Endophytes;
import network.mycelium.containers.provider.machine.MachineEngine;
import network.mycelium.containers.provider.machine.ReplicatedDevices;
import network.mycelium.containers.provider.machine.WantedVm;
import network.mycelium.containers.provider.replicated.AttachedVolumes;
import network.mycelium.containers.provider.replicated.ReplicatedVolumes;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.Restart;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Runs a replica as a VM. To the rest of the node it is a container whose program is QEMU. Thread-safe.
@Component(service = {TaskDriver.class, VmDriver.class})
public final class VmDriver implements RuntimeDriver {
    private static final Logger LOG = System.getLogger(VmDriver.class.getName());

    private final Engine containers;
    private final MachineEngine engine;
    private final Endophytes endophytes;
    private final Claims claims;
    private final Director director;
    private final ReplicatedVolumes volumes;
    private final FirewallGuard firewall;

    @Activate
    public VmDriver(
            @Reference Engine containers,
            @Reference MachineEngine engine,
            @Reference Endophytes endophytes,
            @Reference Claims claims,
            @Reference ReplicatedVolumes volumes,
            @Reference Director director,
            @Reference FirewallGuard firewall) {
        this.containers = containers;
        this.engine = engine;
        this.endophytes = endophytes;
        this.claims = claims;
        this.volumes = volumes;
        this.director = director;
        this.firewall = firewall;
    }

    @Override
    public String name() {
        return Driver.VM;
    }

    @Override
    public void left(String instance) {
        endophytes.drop(instance);
    }

    @Override
    public RuntimeTask start(TaskContext context) throws Exception {
        String document = context.document();
        Deployment deployment = Document.parse(document).deployment();
        ArchitectureCheck.require(deployment);
        if (!endophytes.has(deployment.instance())) {
            // Its connection checks again, but QEMU runs by then.
            context.interruptibly(containers::parts);
            firewall.admit(deployment);
        }
        if (deployment.hasReplicatedVolume()) {
            return replicated(deployment, context);
        }
        // One that has just gone on here is taken over before it loses its copy.
        if (deployment.hasOwnFence() || endophytes.has(deployment.instance())) {
            return share(deployment, document, context);
        }
        var ends = new CleanupStack();
        boolean done = false;
        try {
            claims.reserve(deployment, ends, context::restart);
            WantedVm wanted = wanted(deployment, document);
            endophytes.uncopied(deployment.instance());
            VirtualMachine machine = context.interruptibly(() -> engine.start(engine.spec(deployment), wanted));
            done = true;
            return running(machine, deployment, ends, () -> {});
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    private RuntimeTask replicated(Deployment deployment, TaskContext context) throws Exception {
        var ends = new CleanupStack();
        boolean done = false;
        try {
            claims.reserve(deployment, ends, context::restart);
            MachineSpec spec = engine.spec(deployment);
            Fence fence = claims.fence(deployment).orElseThrow();
            AttachedVolumes disks = ends.add(context.interruptibly(() -> volumes.attachDevices(
                    deployment, fence, ReplicatedDevices.content(engine, spec, deployment.instance()))));
            WantedVm plain = wanted(deployment, context.document());
            var wanted = new WantedVm(deployment, plain.token(), plain.shape(), plain.admission(), disks.devices());
            VirtualMachine machine = context.interruptibly(() -> {
                engine.prepare(spec, wanted);
                return engine.start(spec, wanted);
            });
            RuntimeTask task = running(machine, deployment, ends, () -> {});
            ends.add(disks.serve(context::restart));
            done = true;
            return task;
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    /// Runs it, or stands by. The director has reserved its memory in both cases.
    private RuntimeTask share(Deployment deployment, String document, TaskContext context) throws Exception {
        Endophyte here = endophytes.of(deployment);
        Optional<VirtualMachine> started =
                context.interruptibly(() -> here.run(engine.spec(deployment), wanted(here, deployment, document)));
        if (started.isEmpty()) {
            Health health = here.standsBy(document);
            throw new WaitingException(health.state(), health.problem());
        }
        return shared(here, started.get(), deployment, document);
    }

    private RuntimeTask shared(Endophyte here, VirtualMachine machine, Deployment deployment, String document) {
        var ends = new CleanupStack();
        ends.add(here::ended);
        reserve(deployment, ends);
        // A VM that failed over to this node may have the previous revision.
        String its = machine.container().labels().getOrDefault(Specs.DOCUMENT, document);
        return running(machine, Document.parse(its).deployment(), ends, here::handOver);
    }

    /// It runs already: nothing is won by stopping it for the books.
    private void reserve(Deployment deployment, CleanupStack ends) {
        try {
            claims.reserve(deployment, ends, () -> {});
        } catch (UnfitException | WaitingException e) {
            LOG.log(
                    Level.WARNING,
                    "{0} keeps running without a reservation: {1}",
                    deployment.instance(),
                    e.getMessage());
        }
    }

    @Override
    public RuntimeTask adopt(Container container, Deployment deployment, Runnable restart) throws Exception {
        containers.adopted(container.id()).ifPresent(Unpacked::close);
        String document = container.labels().getOrDefault(Specs.DOCUMENT, "");
        var ends = new CleanupStack();
        ends.add(container::remove);
        boolean done = false;
        try {
            if (deployment.hasReplicatedVolume()) {
                throw new IOException("its replicated disks ended with the node's process");
            }
            if (deployment.hasCopy()) {
                throw new IOException("its standby takes over while this node's process is down");
            }
            if (deployment.hasOwnFence()) {
                Endophyte here = endophytes.of(deployment);
                VirtualMachine machine = here.adopt(engine.spec(deployment), wanted(here, deployment, document));
                done = true;
                return shared(here, machine, deployment, document);
            }
            VirtualMachine machine = engine.adopt(container.id(), wanted(deployment, document));
            reserve(deployment, ends);
            done = true;
            return running(machine, deployment, ends, () -> {});
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    /// @param handOver migrates the VM to its standby, if it must leave this node
    private RuntimeTask running(
            VirtualMachine machine, Deployment deployment, CleanupStack ends, AutoCloseable handOver) {
        ends.add(() -> {
            if (isDetached(machine, deployment)) {
                engine.detach(machine);
                return;
            }
            try (Closeable _ = machine::remove) {
                if (!isSuspended(machine, deployment)) {
                    handOver.close();
                    // What is thrown away need not be put in order.
                    int seconds = engine.isRestored(machine.name())
                            ? 0
                            : deployment.program().stopSeconds();
                    machine.stop(Duration.ofSeconds(seconds));
                }
            }
        });
        return new RuntimeTask(
                machine.container(), deployment, 1, address(deployment), ends, () -> bootProblem(machine, deployment));
    }

    /// A VM with the hardware of older versions may have no network, and a health check says more than this.
    private static String bootProblem(VirtualMachine machine, Deployment deployment) {
        var settings = deployment.machine().orElseThrow();
        boolean isChecked = settings.hardware().bootCheck()
                && !settings.cpuModel().isEmpty()
                && deployment.health().isEmpty();
        return !isChecked || machine.isGuestUp()
                ? ""
                : "the guest has not booted, or does not use its address; see `vm console %s`"
                        .formatted(deployment.instance());
    }

    /// A VM outlives a reload of this bundle. One with a standby fails over instead.
    private boolean isDetached(VirtualMachine machine, Deployment deployment) {
        return endophytes.isReloading()
                && deployment.hasOwnFence()
                && !deployment.hasCopy()
                && machine.container().state() == Container.State.RUNNING
                && endophytes.copy(deployment.instance()).isEmpty()
                && Directed.named(director, deployment.instance()).isPresent();
    }

    /// A change that the guest cannot see suspends the VM, and its next start resumes it. Placement does not count
    /// here: it follows late reports, and may change in between.
    private boolean isSuspended(VirtualMachine machine, Deployment before) {
        Optional<Deployment> now = Directed.named(director, before.instance());
        if (machine.container().state() != Container.State.RUNNING
                || before.hasReplicatedVolume()
                || now.filter(after -> isInvisible(before, after)).isEmpty()) {
            return false;
        }
        try {
            if (!engine.spec(now.get()).equals(machine.spec())) {
                return false;
            }
            engine.suspend(machine);
            return true;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Restarting {0}: {1}", before.instance(), e.getMessage());
            return false;
        }
    }

    /// Whether the replication, fencing or sealing of a VM changes, and its disk does not.
    private static boolean isInvisible(Deployment before, Deployment after) {
        var old = before.machine().orElseThrow();
        return after.machine()
                .filter(now -> !now.equals(old)
                        && now.diskGiB() == old.diskGiB()
                        && now.hardware().dataDisks().equals(old.hardware().dataDisks())
                        && now.assigned().diskOrder().equals(old.assigned().diskOrder()))
                .isPresent();
    }

    private static InetAddress address(Deployment deployment) {
        return InetAddress.ofLiteral(deployment.address());
    }

    private WantedVm wanted(Deployment deployment, String document) throws IOException {
        Path fence = claims.fenceFile(deployment).orElseThrow();
        long token = claims.fence(deployment).map(Fence::token).orElse(0L);
        return new WantedVm(
                deployment,
                () -> token,
                container -> shape(container, deployment, document, fence),
                () -> firewall.admit(deployment));
    }

    private WantedVm wanted(Endophyte here, Deployment deployment, String document) {
        return new WantedVm(
                deployment,
                here::token,
                container -> shape(container, deployment, document, here.fence()),
                () -> firewall.admit(deployment));
    }

    private static void shape(Builder container, Deployment deployment, String document, Path fence) {
        container
                .hostname(deployment.name())
                .labels(Map.of(Specs.INSTANCE, deployment.instance(), Specs.DOCUMENT, document, Specs.NUMBER, "1"))
                // The standby must learn of the exit before the VM restarts.
                .restart(deployment.hasCopy() ? Restart.NO : Specs.restart(deployment))
                .fenceFile(fence);
        deployment.health().ifPresent(health -> container.health(Specs.health(health, address(deployment))));
    }
}
