package network.mycelium.containers.provider.run;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import network.mycelium.component.fence.Fence;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.machines.qemu.Machine;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.machine.Endophyte;
import network.mycelium.containers.provider.machine.Endophytes;
import network.mycelium.containers.provider.machine.MachineEngine;
import network.mycelium.containers.provider.machine.MachineEngine.Wanted;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.Restart;

/// Makes the virtual machines of deployments. To all else they are containers whose program is a QEMU. Safe from any
/// thread.
///
/// @param directed what the network wants under a name now
record MachineMaker(
        MachineEngine engine, Endophytes endophytes, Claims claims, Function<String, Optional<Deployment>> directed) {
    private static final Logger LOG = System.getLogger(MachineMaker.class.getName());

    Running start(Deployment deployment, String document, Maker.Patience patience) throws Exception {
        // One that has just gone on here is taken over before it loses its copy.
        if (deployment.hasCopy() || endophytes.has(deployment.instance())) {
            return share(deployment, document, patience);
        }
        var ends = new Ends();
        boolean done = false;
        try {
            claims.reserve(deployment, ends);
            Wanted wanted = wanted(deployment, document);
            endophytes.uncopied(deployment.instance());
            Machine machine = patience.during(() -> engine.start(spec(deployment), wanted));
            done = true;
            return running(machine, deployment, ends, () -> {});
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    /// One of two nodes runs it. The network has kept room for it on both.
    private Running share(Deployment deployment, String document, Maker.Patience patience) throws Exception {
        Endophyte here = endophytes.of(deployment);
        Wanted wanted =
                wanted(deployment, here::token, container -> shape(container, deployment, document, here.fence()));
        Machine machine = patience.during(() -> here.run(spec(deployment), wanted))
                .orElseThrow(() -> new StandsByException(here.standsBy()));
        var ends = new Ends();
        ends.add(here::ended);
        reserve(deployment, ends);
        // One that went on here may be of the revision before.
        String its = machine.container().labels().getOrDefault(Specs.DOCUMENT, document);
        return running(machine, Document.parse(its).deployment(), ends, here::handOver);
    }

    /// It runs already: nothing is won by stopping it for the books.
    private void reserve(Deployment deployment, Ends ends) {
        try {
            claims.reserve(deployment, ends);
        } catch (UnfitException e) {
            LOG.log(Level.WARNING, "{0} runs all the same: {1}", deployment.instance(), e.getMessage());
        }
    }

    Running adopt(Container container, Deployment deployment, String document) throws Exception {
        var ends = new Ends();
        ends.add(container::remove);
        boolean done = false;
        try {
            if (deployment.hasCopy()) {
                throw new IOException("its copy goes on while this node's process is gone");
            }
            Machine machine = engine.adopt(container.id(), wanted(deployment, document));
            reserve(deployment, ends);
            done = true;
            return running(machine, deployment, ends, () -> {});
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    /// @param handOver has it go on elsewhere, if it is to
    private Running running(Machine machine, Deployment deployment, Ends ends, AutoCloseable handOver) {
        ends.add(machine::remove);
        Duration patience = Duration.ofSeconds(deployment.program().stopSeconds());
        ends.add(() -> {
            if (!isSuspended(machine, deployment)) {
                handOver.close();
                // What is thrown away need not be put in order.
                machine.stop(engine.isRestored(machine.name()) ? Duration.ZERO : patience);
            }
        });
        return new Running(machine.container(), deployment, 1, address(deployment), ends);
    }

    /// A machine that gets a copy, or has none any more, ends for that, and its next start goes on where it was.
    /// Where the network places it does not count: that goes by late reports, and may change in between.
    private boolean isSuspended(Machine machine, Deployment before) {
        Optional<Deployment> now = directed.apply(before.instance());
        if (now.isEmpty()
                || machine.container().state() != Container.State.RUNNING
                || now.get().hasCopy() == before.hasCopy()
                || !spec(now.get()).equals(machine.spec())) {
            return false;
        }
        try {
            engine.suspend(machine);
            return true;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} starts anew: {1}", before.instance(), e.getMessage());
            return false;
        }
    }

    private static InetAddress address(Deployment deployment) {
        return InetAddress.ofLiteral(deployment.address());
    }

    static MachineSpec spec(Deployment deployment) {
        var machine = deployment.machine().orElseThrow();
        boolean prepares = !machine.keys().isEmpty() || !machine.userData().isEmpty();
        return new MachineSpec(
                MachineEngine.name(deployment),
                deployment.image(),
                deployment.resources().memoryMiB() << 20,
                (int) Math.max(1, Math.ceil(deployment.resources().processors())),
                machine.arguments(),
                prepares ? Optional.of(new CloudInit(machine.keys(), machine.userData())) : Optional.empty());
    }

    private Wanted wanted(Deployment deployment, String document) throws IOException {
        Path fence = claims.fenceFile(deployment).orElseThrow();
        long token = claims.fence(deployment).map(Fence::token).orElse(0L);
        return wanted(deployment, () -> token, container -> shape(container, deployment, document, fence));
    }

    private static Wanted wanted(Deployment deployment, LongSupplier token, Consumer<Builder> shape) {
        return new Wanted(
                deployment.uid(),
                address(deployment),
                deployment.name(),
                (long) deployment.machine().orElseThrow().diskGiB() << 30,
                token,
                shape);
    }

    private static void shape(Builder container, Deployment deployment, String document, Path fence) {
        container
                .hostname(deployment.name())
                .labels(Map.of(Specs.INSTANCE, deployment.instance(), Specs.DOCUMENT, document, Specs.NUMBER, "1"))
                // Its copy has to hear of the end before it starts anew.
                .restart(deployment.hasCopy() ? Restart.NO : Specs.restart(deployment))
                .fenceFile(fence);
        deployment.health().ifPresent(health -> container.health(Specs.health(health, address(deployment))));
    }
}
