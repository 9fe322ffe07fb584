package network.mycelium.containers.provider.serve;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.bridge.NodeNetwork;
import network.mycelium.containers.network.bridge.Subnet;
import network.mycelium.containers.network.dns.Dns;
import network.mycelium.containers.network.dns.DnsSettings;
import network.mycelium.containers.network.endpoint.EndpointSettings;
import network.mycelium.containers.network.endpoint.Endpoints;
import network.mycelium.containers.network.endpoint.ForeignClient;
import network.mycelium.containers.provider.ContainersConfig;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.directory.StableDirectory;
import network.mycelium.containers.provider.machine.MachineEngine;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.containers.provider.serve.ServiceCatalog.Served;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;

/// The services of the network at their addresses on this node: as directed, with the replicas that are heard of.
/// Thread-safe.
@Component(service = Services.class, immediate = true, configurationPid = ContainersConfig.PID)
public final class Services {
    private static final Logger LOG = System.getLogger(Services.class.getName());
    /// Changes are told; this is for what nobody tells.
    private static final long LOOK_MILLIS = 1_000;
    private static final long IDLE_MILLIS = 5_000;

    final ImportedServices imports;
    /// Called after this network's services changed.
    final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

    private final Engine engine;
    private final LocalDeployments deployments;
    private final ServiceFacts facts;
    private final ServiceCatalog catalog = new ServiceCatalog();
    private final UnreadyReplicas unready;
    private final PortProblems portProblems;
    private final DialFailures failures;
    private final Presence presence;
    private final MachineEngine machines;
    private final Endpoints endpoints;
    private final List<AutoCloseable> listening = new ArrayList<>();
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;

    /// As they are served now, by their keys.
    private final AtomicReference<Map<String, Served>> served = new AtomicReference<>(Map.of());
    /// Of this thread alone.
    private final Set<String> lost = new HashSet<>();

    /// What names end with, as it is wanted.
    private volatile String domain;

    private volatile Optional<Dns> names = Optional.empty();
    private volatile Optional<String> namesProblem = Optional.empty();
    private volatile Optional<String> portsProblem = Optional.empty();
    private volatile Optional<String> recordProblem = Optional.empty();
    private volatile Optional<String> machinesProblem = Optional.empty();

    @Activate
    public Services(
            ContainersConfig config,
            @Reference Engine engine,
            @Reference LocalDeployments deployments,
            @Reference MachineEngine machines,
            @Reference StableDirectory directory,
            @Reference Director director,
            @Reference Presence presence,
            @Reference Statements statements,
            @Reference NetworkIdentity identity,
            @Reference Tenants tenants,
            @Reference Host host) {
        this.domain = config.domain();
        this.engine = engine;
        this.deployments = deployments;
        this.machines = machines;
        this.facts = new ServiceFacts(engine.node(), director, directory, identity, tenants, news::release);
        this.unready = new UnreadyReplicas(directory::registerUnready);
        this.portProblems = new PortProblems(directory);
        this.presence = presence;
        this.imports = new ImportedServices(engine.addresses());
        this.failures =
                new DialFailures(node -> host.connection(PeerId.parse(node)).isPresent(), System::nanoTime);
        this.endpoints = new Endpoints(EndpointSettings.of(engine.node()), new NodeDialer(host, imports, failures));
        this.listening.add(deployments.listen(news::release));
        this.listening.add(directory.watchPacked(news::release));
        this.listening.add(presence.listen(news::release));
        this.listening.add(statements.listen(statement -> news.release()));
        this.thread = Thread.ofVirtual().name("container-services").unstarted(this::run);
    }

    @Activate
    public void activate() {
        thread.start();
    }

    /// Open connections are unaffected.
    @Modified
    public void modified(ContainersConfig config) {
        domain = config.domain();
        news.release();
    }

    private void run() {
        try {
            Optional<NodeNetwork> network = network();
            String named = "";
            while (true) {
                if (network.isPresent() && !named.equals(domain)) {
                    named = domain;
                    names.ifPresent(Services::close);
                    names = names(network.get(), named);
                    name(all());
                }
                try {
                    refresh(network.isPresent());
                } catch (RuntimeException e) {
                    LOG.log(Level.WARNING, "Services were not updated", e);
                }
                // Without a service, there is nothing to poll, and an event announces the first.
                boolean idle = served.get().isEmpty() && imports.views().isEmpty();
                if (news.tryAcquire(idle ? IDLE_MILLIS : LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                    news.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "services end");
        }
    }

    /// Once it is there the addresses are this machine's own.
    ///
    /// @return empty if this node runs no containers: it knows the services then, and has none of their addresses
    private Optional<NodeNetwork> network() throws InterruptedException {
        try {
            NodeNetwork network = engine.parts().network();
            endpoints.identify(network::replica);
            serveAnyPort(network);
            return Optional.of(network);
        } catch (UnfitException e) {
            LOG.log(Level.WARNING, "Services are unreachable from this node: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    private void serveAnyPort(NodeNetwork network) {
        try {
            endpoints.serveAnyPort(network.proxy());
            network.redirect();
        } catch (IOException e) {
            String why = e.getMessage()
                    + " (this requires the kernel modules nft_socket, nft_fib_inet and nf_conntrack_netlink)";
            portsProblem = Optional.of(why);
            LOG.log(Level.WARNING, "Undeclared ports are unreachable from this node: {0}", why);
        }
    }

    private void refresh(boolean isReached) {
        presence();
        List<LocalReplica> local = deployments.replicas();
        Map<String, Served> now = catalog.update(facts.read(local));
        Map<String, Served> before = served.get();
        // First, because a new service may need their published ports.
        before.keySet().stream().filter(key -> !now.containsKey(key)).forEach(endpoints::drop);
        boolean changed = !now.equals(before);
        List<ServiceView> views = now.values().stream().map(Served::view).toList();
        // Before the own services, because one of them may need the address of an import.
        boolean imported = isReached && imports.refresh(endpoints, views, changed);
        Set<String> failing = endpoints.problems().keySet();
        now.forEach((key, each) -> {
            if (!each.equals(before.get(key)) || failing.contains(key)) {
                serve(each, isReached);
            }
        });
        if (changed || imported) {
            name(views);
        }
        served.set(now);
        if (changed) {
            listeners.forEach(Runnable::run);
        }
        announce(local);
        if (isReached) {
            lead(now.values().stream()
                    .map(Served::deployment)
                    .filter(each -> each.machine().isPresent())
                    .toList());
        }
    }

    private void name(List<ServiceView> own) {
        List<ServiceView> all = new ArrayList<>(own);
        all.addAll(imports.views());
        names.ifPresent(dns -> dns.serveOnly(all, imports.domains()));
    }

    private void serve(Served service, boolean isReached) {
        if (!service.isProxied()) {
            endpoints.drop(service.deployment().key());
        } else if (isReached) {
            endpoints.serve(service.view());
        } else {
            endpoints.serveWithoutAddress(service.view());
        }
    }

    private void announce(List<LocalReplica> local) {
        try {
            portProblems.report(endpoints.unpublished());
            unready.update(local, System.nanoTime());
            recordProblem = Optional.empty();
        } catch (IllegalStateException e) {
            recordProblem = Optional.of(e.getMessage());
        }
    }

    /// Virtual machines have the addresses of their services themselves.
    private void lead(List<Deployment> deployments) {
        Map<String, InetAddress> addresses = new HashMap<>();
        Map<InetAddress, String> keys = new HashMap<>();
        for (Deployment each : deployments) {
            InetAddress address = InetAddress.ofLiteral(each.address());
            addresses.put(MachineEngine.name(each), address);
            keys.put(address, each.key());
        }
        endpoints.identifyMachines(keys);
        Optional<String> problem = Optional.empty();
        try {
            machines.look(addresses);
        } catch (IOException e) {
            problem = Optional.of(e.getMessage());
            if (!problem.equals(machinesProblem)) {
                LOG.log(Level.WARNING, "VMs are unreachable from this node: {0}", e.getMessage());
            }
        }
        machinesProblem = problem;
    }

    /// Containers ask for names at their gateway. Without that they reach services by their addresses alone.
    private Optional<Dns> names(NodeNetwork network, String ending) {
        namesProblem = Optional.empty();
        try {
            var dns = new Dns(DnsSettings.of(network.gateway(), ending));
            Subnet services = engine.network().services();
            dns.hide((client, address) -> services.contains(address) && network.forbids(client, address));
            return Optional.of(dns);
        } catch (IOException | IllegalArgumentException e) {
            namesProblem = Optional.of(e.getMessage());
            LOG.log(Level.WARNING, "DNS is unavailable to this node''s containers: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    /// Replicas on nodes that are not heard are skipped at once.
    private void presence() {
        Set<String> present = new HashSet<>();
        presence.present().forEach(member -> present.add(member.peer().toString()));
        for (Served each : served.get().values()) {
            each.view().replicas().forEach(replica -> {
                if (!present.contains(replica.node()) && lost.add(replica.node())) {
                    endpoints.lost(replica.node());
                }
            });
        }
        lost.removeIf(node -> {
            boolean returned = present.contains(node);
            if (returned) {
                endpoints.returned(node);
            }
            return returned;
        });
    }

    /// Serves another node's client.
    void take(Stream stream) {
        endpoints.take(stream.peer().toString(), new StreamBytes(stream));
    }

    void take(ForeignClient client) throws IOException {
        endpoints.take(client);
    }

    void wake() {
        news.release();
    }

    /// The part of [#all] that other networks can use.
    List<ServiceView> proxied() {
        return new TreeMap<>(served.get())
                .values().stream().filter(Served::isProxied).map(Served::view).toList();
    }

    /// All services with their replicas, as this node knows them, in the order of their keys.
    public List<ServiceView> all() {
        return new TreeMap<>(served.get()).values().stream().map(Served::view).toList();
    }

    /// Of a deployment alone; empty while this node knows none, or one that had its name before.
    public Optional<ServiceView> of(Deployment deployment) {
        return Optional.ofNullable(served.get().get(deployment.key()))
                .filter(each -> each.deployment().uid().equals(deployment.uid()))
                .map(Served::view);
    }

    /// Why services are not reached from this node, by their keys.
    public Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>(endpoints.problems());
        namesProblem.ifPresent(why -> problems.put("any name", why));
        machinesProblem.ifPresent(why -> problems.put("any VM", why));
        portsProblem.ifPresent(why -> problems.put("any undeclared port", why));
        recordProblem.ifPresent(why -> problems.put("any new replica", why));
        imports.problem().ifPresent(why -> problems.put("any new import", why));
        return problems;
    }

    /// The peer IDs of the nodes to which this node cannot forward clients.
    public Set<String> unreachable() {
        return failures.nodes();
    }

    /// Whether it is a service document that matches no deployment.
    public boolean isWithoutTargets(Deployment service) {
        Served one = served.get().get(service.key());
        return service.discovery().isService()
                && service.discovery().externalName().isEmpty()
                && one != null
                && one.targets().isEmpty();
    }

    /// Why nodes do not publish the ports of a deployment, by their peer IDs.
    public Map<String, String> unpublished(Deployment deployment) {
        return deployment.publishes() ? portProblems.of(deployment.key()) : Map.of();
    }

    /// By the services' keys.
    public Map<String, Endpoints.Usage> usage() {
        return endpoints.usage();
    }

    /// Carried since the bundle began, in both directions.
    public long bytes() {
        return endpoints.bytes();
    }

    static void close(AutoCloseable one) {
        Optional.ofNullable(one).ifPresent(there -> {
            try {
                there.close();
            } catch (Exception e) {
                LOG.log(Level.DEBUG, "a listener did not close", e);
            }
        });
    }

    @Deactivate
    public void deactivate() throws InterruptedException {
        listening.forEach(Services::close);
        thread.interrupt();
        thread.join();
        facts.close();
        unready.close();
        portProblems.close();
        endpoints.close();
        names.ifPresent(Services::close);
    }
}
