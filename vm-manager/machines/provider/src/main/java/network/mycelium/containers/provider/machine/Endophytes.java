package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Director;
import network.mycelium.component.Lease;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.Engine;
import network.mycelium.libp2p.Host;
import network.mycelium.ram.GuestHost;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.Standby;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The VMs that this node runs or is a standby for. While there are any, this node has the component `ram`.
/// Thread-safe.
@Component(service = {Endophytes.class, GuestHost.class})
public final class Endophytes implements GuestHost {
    private static final Logger LOG = System.getLogger(Endophytes.class.getName());
    private static final String RAM = "ram";
    /// The timeout of a migration.
    private static final Duration MOVE = Duration.ofSeconds(10);

    private final Bundle node;
    private final Bundle bundle;
    private final InstanceStates states;
    private final Engine engine;
    private final MachineEngine machines;
    private final Fencing fencing;
    private final Director director;
    private final ComponentManager components;
    private final Host host;
    /// By the instances' names. Changed under the lock of this, as all below; the director reads it without.
    private final Map<String, Endophyte> all = new ConcurrentHashMap<>();

    /// Null while nobody needs it.
    private CompletableFuture<Lease> ram;

    /// Null while this node has no `ram`.
    private volatile Replication replication;

    @Activate
    public Endophytes(
            BundleContext context,
            @Reference Engine engine,
            @Reference MachineEngine machines,
            @Reference Fencing fencing,
            @Reference Director director,
            @Reference InstanceStates states,
            @Reference ComponentManager components,
            @Reference Host host) {
        this.node = context.getBundle(Constants.SYSTEM_BUNDLE_ID);
        this.bundle = context.getBundle();
        this.states = states;
        this.engine = engine;
        this.machines = machines;
        this.fencing = fencing;
        this.director = director;
        this.components = components;
        this.host = host;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindReplication(Replication ram) {
        replication = ram;
    }

    /// It works until this returns. Whether it stops before this component when the node does, nobody knows.
    void unbindReplication(Replication ram) {
        if (node.getState() == Bundle.STOPPING) {
            handOver();
        }
        if (replication == ram) {
            replication = null;
        }
    }

    /// Migrates all VMs of this node to their standbys. Returns when each has succeeded or failed.
    public void handOver() {
        List<Endophyte> here;
        synchronized (this) {
            here = List.copyOf(all.values());
        }
        try (var each = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Endophyte one : here) {
                one.leaving(true);
                each.execute(one::handOver);
            }
        }
    }

    /// That of a deployment, until [#drop].
    public synchronized Endophyte of(Deployment deployment) throws IOException {
        String instance = deployment.instance();
        Endophyte there = all.get(instance);
        if (there == null) {
            String name = MachineEngine.name(deployment);
            there = new Endophyte(
                            machines,
                            fencing,
                            name,
                            instance,
                            engine.home().resolve("machine-fences").resolve(name),
                            new CopyElsewhere(
                                    name,
                                    () -> replication,
                                    new PairPlaces(director, states, host.id(), instance, System::nanoTime)))
                    .start();
            all.put(instance, there);
        }
        there.uncopied(null);
        if (ram == null || ram.isCompletedExceptionally()) {
            ram = components.acquireLater(RAM, "containers");
        }
        return there;
    }

    /// Whether the deployment's VM or its standby is on this node.
    public synchronized boolean has(String instance) {
        Endophyte there = all.get(instance);
        return there != null && there.isHere();
    }

    /// Whether this bundle stops while the node runs on.
    public boolean isReloading() {
        return bundle.getState() == Bundle.STOPPING && node.getState() != Bundle.STOPPING;
    }

    /// Whether a VM runs here and can be live-migrated.
    public boolean canMove(String instance) {
        Endophyte there = all.get(instance);
        return there != null && there.runs() && !there.isUncopied();
    }

    /// How far the migration of a VM is, or what holds it up.
    public String progress(String instance) {
        return copy(instance)
                .map(Replica::status)
                .map(status -> "%s, %d MiB sent".formatted(status.state(), status.bytes() >> 20))
                .or(() -> Optional.ofNullable(all.get(instance)).map(Endophyte::problem))
                .orElse("");
    }

    /// The copy that a machine of this node has elsewhere.
    public Optional<Replica> copy(String instance) {
        return elsewhere(instance).flatMap(CopyElsewhere::find);
    }

    /// Migrates a VM to its standby, and returns when it has left this node.
    ///
    /// @throws IOException in one line for people, if it stays
    public void migrate(String instance) throws IOException {
        elsewhere(instance)
                .orElseThrow(() -> new IOException("it has no standby"))
                .migrate(MOVE);
    }

    private Optional<CopyElsewhere> elsewhere(String instance) {
        return Optional.ofNullable(all.get(instance)).map(Endophyte::elsewhere);
    }

    /// Why machines of this node would not survive it, by their deployments.
    public Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>();
        all.forEach((instance, each) -> {
            if (each.isReplicated() && !each.problem().isEmpty()) {
                problems.put(instance, each.problem());
            }
        });
        return problems;
    }

    /// @param leaving whether the network has it elsewhere from now on: then it goes there, and ends here
    public synchronized void leaving(String instance, boolean leaving) {
        Endophyte there = all.get(instance);
        if (there != null) {
            there.leaving(leaving);
        }
    }

    /// A machine runs here without a copy from now on. What its copies needed is given back once there is none.
    public synchronized void uncopied(String instance) {
        Endophyte there = all.get(instance);
        if (there != null) {
            there.uncopied(() -> drop(there));
        }
    }

    private synchronized void drop(Endophyte uncopied) {
        if (uncopied.isUncopied() && all.values().remove(uncopied)) {
            close(uncopied);
            releaseUnneeded();
        }
    }

    /// It has ended here.
    public synchronized void drop(String instance) {
        Endophyte there = all.remove(instance);
        if (there != null) {
            close(there);
        }
        releaseUnneeded();
    }

    private void releaseUnneeded() {
        if (all.isEmpty()) {
            release();
        }
    }

    private void close(Endophyte one) {
        try {
            one.close(engine.leavesContainers());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "A resource of a VM was not released: {0}", e.getMessage());
        }
    }

    private void release() {
        if (ram != null && !ram.cancel(false)) {
            // One that never came holds nothing.
            var _ = ram.thenAccept(Lease::close);
        }
        ram = null;
    }

    @Override
    public Standby standby(String name, byte[] description) throws IOException {
        Endophyte there;
        synchronized (this) {
            there = all.values().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException(name + " is not expected on this node"));
        }
        return there.standby(description);
    }

    @Deactivate
    public synchronized void deactivate() {
        all.values().forEach(this::close);
        all.clear();
        release();
    }
}
