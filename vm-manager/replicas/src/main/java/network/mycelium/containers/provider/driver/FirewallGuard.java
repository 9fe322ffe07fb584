package network.mycelium.containers.provider.driver;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.bridge.Attachment;
import network.mycelium.containers.network.bridge.Blockage;
import network.mycelium.containers.network.bridge.EgressPolicy;
import network.mycelium.containers.network.bridge.NodeNetwork;
import network.mycelium.containers.network.pump.FirewallEvents;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.MachineNetwork;
import network.mycelium.containers.provider.namespace.Egress;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.containers.runtime.Container;
import network.mycelium.identity.Statements;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Confines the containers and VMs of tenants, and restores the node's rules after the host has changed them, as a
/// reload of Debian's firewall does. Thread-safe.
@Component(immediate = true, service = FirewallGuard.class)
public final class FirewallGuard {
    private static final Logger LOG = System.getLogger(FirewallGuard.class.getName());

    /// For the host's `ip_forward`, which raises no event.
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private static final Duration SPACING = Duration.ofSeconds(1);

    private final Engine engine;
    private final Tenants tenants;
    private final Director director;
    private final MachineNetwork machines;
    private final ControlLoop loop =
            ControlLoop.every("containers-firewall", PERIOD, this::pass).aligned();
    private final AtomicBoolean mayHaveChanged = new AtomicBoolean(true);
    private final AutoCloseable listening;
    private volatile Optional<FirewallEvents> events = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();

    // Guarded by this. A container is kept until it has stopped, which may be long after its deployment has gone.
    private final Map<String, String> containerNamespaces = new HashMap<>();
    private final Directed directed = new Directed();
    private boolean hasAdopted;

    @Activate
    public FirewallGuard(
            @Reference Engine engine,
            @Reference Tenants tenants,
            @Reference Director director,
            @Reference Statements statements,
            @Reference MachineNetwork machines) {
        this.engine = engine;
        this.tenants = tenants;
        this.director = director;
        this.machines = machines;
        this.listening = statements.listen(statement -> {
            if (affectsRules(statement.kind(), statement.key())) {
                loop.wake();
            }
        });
    }

    static boolean affectsRules(String kind, String key) {
        return kind.equals(Tenants.KIND) || (kind.equals("directive") && key.startsWith(Directed.COMPONENT + "/"));
    }

    @Activate
    void activate() {
        loop.start();
    }

    /// As [#admit(Deployment)], for a container that is about to start or to be adopted.
    synchronized void admit(Attachment place, Deployment deployment) throws IOException {
        containerNamespaces.put(place.container(), deployment.namespace());
        admit(deployment);
    }

    /// Returns when the rules of a tenant's deployment are in force. Other deployments have none.
    ///
    /// @throws IOException if they cannot be loaded; the workload may not run then
    void admit(Deployment deployment) throws IOException {
        if (tenants.quota(deployment.namespace()).isEmpty()) {
            return;
        }
        try {
            enforce(engine.partsNow().orElseThrow(() -> new IOException("this node has no container network yet")));
        } catch (IOException e) {
            throw new IOException(
                    "the firewall rules of the tenant %s cannot be loaded: %s"
                            .formatted(deployment.namespace(), e.getMessage()),
                    e);
        }
    }

    private void pass() throws InterruptedException {
        try {
            Engine.Parts parts = engine.parts();
            if (events.isEmpty()) {
                listen();
            }
            enforce(parts);
            problem = Optional.empty();
        } catch (IOException e) {
            problem = Optional.of(e.getMessage());
        } catch (UnfitException e) {
            LOG.log(Level.DEBUG, "There is no firewall to keep: {0}", e.getMessage());
        }
    }

    /// New rules that cannot be loaded do not keep the present ones from being restored.
    private synchronized void enforce(Engine.Parts parts) throws IOException {
        try (Closeable _ = () -> restore(parts.network())) {
            confine(parts);
        }
    }

    private void listen() {
        try {
            events = Optional.of(new FirewallEvents(() -> {
                mayHaveChanged.set(true);
                loop.wakeSpaced(SPACING);
            }));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The firewall is polled: {0}", e.getMessage());
        }
    }

    private void restore(NodeNetwork network) throws IOException {
        boolean isDue = mayHaveChanged.getAndSet(false)
                || events.filter(FirewallEvents::isListening).isEmpty();
        try {
            if (isDue && network.restoreRules()) {
                LOG.log(Level.WARNING, "Another program changed the firewall rules of containers. They are restored.");
            }
            network.followForwarding();
        } catch (IOException e) {
            mayHaveChanged.set(true);
            throw e;
        }
    }

    private void confine(Engine.Parts parts) throws IOException {
        if (!hasAdopted) {
            parts.runtime().found().forEach(this::adopt);
            hasAdopted = true;
        }
        Map<String, Attachment> places = parts.network().attachments();
        containerNamespaces.keySet().retainAll(places.keySet());
        Map<String, Quota> quotas = new TreeMap<>(tenants.all());
        Collection<Deployment> deployments = quotas.isEmpty()
                ? List.of()
                : directed.all(director.directives()).values();
        Map<String, Set<InetAddress>> sources = new HashMap<>();
        BiConsumer<String, InetAddress> add = (namespace, address) -> sources.computeIfAbsent(
                        namespace, _ -> new TreeSet<>(Comparator.comparing(InetAddress::getHostAddress)))
                .add(address);
        containerNamespaces.forEach(
                (id, namespace) -> add.accept(namespace, places.get(id).address()));
        machines.connected().forEach(vm -> add.accept(vm.namespace(), vm.address()));
        // The VMs of other nodes too, so that a failover need not wait for new rules.
        deployments.stream()
                .filter(one -> one.machine().isPresent() && !one.address().isEmpty())
                .forEach(one -> add.accept(one.namespace(), InetAddress.ofLiteral(one.address())));
        var egress = new Egress(quotas, deployments);
        parts.network()
                .confine(quotas.keySet().stream()
                        .filter(sources::containsKey)
                        .map(tenant -> new EgressPolicy(List.copyOf(sources.get(tenant)), egress.of(tenant)))
                        .toList());
    }

    private void adopt(Container container) {
        try {
            Optional.ofNullable(container.labels().get(Specs.DOCUMENT))
                    .map(text -> Document.parse(text).deployment().namespace())
                    .ifPresent(namespace -> containerNamespaces.put(container.id(), namespace));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "The namespace of {0} is unknown: {1}", container.id(), e.getMessage());
        }
    }

    /// Why the rules cannot be loaded; empty while they are in effect.
    public Optional<String> problem() {
        return problem;
    }

    /// The traffic of containers that the host's own firewall drops.
    public Optional<Blockage> blockage() {
        Optional<Engine.Parts> parts = engine.partsNow();
        try {
            return parts.isPresent() ? parts.get().network().blockage() : Optional.empty();
        } catch (IOException e) {
            // A reload has just removed the counters. The next pass restores them, or reports why it cannot.
            LOG.log(Level.DEBUG, "The firewall''s counters cannot be read: {0}", e.getMessage());
            mayHaveChanged.set(true);
            return Optional.empty();
        }
    }

    @Deactivate
    public void deactivate() throws Exception {
        listening.close();
        loop.cancel();
        loop.join();
        if (events.isPresent()) {
            events.get().close();
        }
    }
}
