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
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Endpoint.Selection;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.bridge.NodeNetwork;
import network.mycelium.containers.network.dns.Dns;
import network.mycelium.containers.network.dns.DnsSettings;
import network.mycelium.containers.network.endpoint.EndpointSettings;
import network.mycelium.containers.network.endpoint.Endpoints;
import network.mycelium.containers.provider.ContainersConfig;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.directory.StableDirectory;
import network.mycelium.containers.provider.machine.MachineEngine;
import network.mycelium.containers.provider.machine.MachineNetwork;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.containers.provider.serve.ServiceCatalog.Served;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Instance;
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
    /// The directory limits a node's watches. Further services are polled.
    private static final int MAX_WATCHES = 500;

    private final Engine engine;
    private final LocalDeployments deployments;
    private final StableDirectory directory;
    private final NetworkIdentity identity;
    private final Tenants tenants;
    private final ServiceCatalog catalog = new ServiceCatalog();
    private final UnreadyReplicas unready;
    private final PortProblems portProblems;
    private final Director director;
    private final Presence presence;
    private final Directed directed = new Directed();
    private final MachineEngine machines;
    private final Endpoints endpoints;
    private final List<AutoCloseable> listening = new ArrayList<>();
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;

    /// As they are served now, by their keys.
    private final AtomicReference<Map<String, Served>> served = new AtomicReference<>(Map.of());
    /// Of this thread alone.
    private final Map<String, AutoCloseable> watches = new HashMap<>();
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
        this.directory = directory;
        this.identity = identity;
        this.tenants = tenants;
        this.unready = new UnreadyReplicas(directory::registerUnready);
        this.portProblems = new PortProblems(directory);
        this.director = director;
        this.presence = presence;
        this.endpoints = new Endpoints(EndpointSettings.of(engine.node()), new NodeDialer(host));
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
            Optional<InetAddress> gateway = gateway();
            String named = "";
            while (true) {
                if (gateway.isPresent() && !named.equals(domain)) {
                    named = domain;
                    names.ifPresent(Services::close);
                    names = names(gateway.get(), named);
                    names.ifPresent(dns -> dns.serveOnly(all()));
                }
                try {
                    refresh(gateway.isPresent());
                } catch (RuntimeException e) {
                    LOG.log(Level.WARNING, "Services were not updated", e);
                }
                if (news.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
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
    private Optional<InetAddress> gateway() throws InterruptedException {
        try {
            NodeNetwork network = engine.parts().network();
            endpoints.identify(network::replica);
            serveAnyPort(network);
            return Optional.of(network.gateway());
        } catch (UnfitException e) {
            LOG.log(Level.WARNING, "Services are unreachable from this node: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    private void serveAnyPort(NodeNetwork network) {
        try {
            endpoints.serveAnyPort(network.gateway(), ports -> network.divert(ports.tcp(), ports.udp()));
        } catch (IOException e) {
            String why = "this requires the kernel modules nft_tproxy, nft_socket and nft_fib_inet: " + e.getMessage();
            portsProblem = Optional.of(why);
            LOG.log(Level.WARNING, "Undeclared ports are unreachable from this node: {0}", why);
        }
    }

    private void refresh(boolean isReached) {
        presence();
        List<LocalReplica> local = deployments.replicas();
        Map<String, Served> now = catalog.update(facts(local));
        Map<String, Served> before = served.get();
        // First, because a new service may need their published ports.
        before.keySet().stream().filter(key -> !now.containsKey(key)).forEach(key -> {
            endpoints.drop(key);
            close(watches.remove(key));
            close(watches.remove(MachineNetwork.service(before.get(key).view().address())));
        });
        if (isReached) {
            Set<String> failing = endpoints.problems().keySet();
            now.forEach((key, each) -> {
                if (!each.equals(before.get(key)) || failing.contains(key)) {
                    serve(each);
                }
            });
            if (!now.equals(before)) {
                names.ifPresent(dns ->
                        dns.serveOnly(now.values().stream().map(Served::view).toList()));
            }
        }
        served.set(now);
        announce(local);
        if (isReached) {
            lead(now.values().stream()
                    .map(Served::deployment)
                    .filter(each -> each.machine().isPresent())
                    .toList());
        }
    }

    private void serve(Served service) {
        Deployment deployment = service.deployment();
        if (deployment.machine().isEmpty() && deployment.discovery().externalName().isEmpty()) {
            endpoints.serve(service.view());
        } else {
            endpoints.drop(deployment.key());
        }
    }

    private List<Views.Facts> facts(List<LocalReplica> local) {
        Map<Directive, Deployment> all = directed.all(director.directives());
        Map<String, List<LocalReplica>> here = local.stream()
                .collect(Collectors.groupingBy(replica -> replica.deployment().key()));
        List<NodeReport> nodes = all.values().stream().anyMatch(Services::needsReports) ? director.nodes() : List.of();
        Map<String, Double> loads = NodeLoad.of(nodes);
        Map<String, Set<String>> allowed = tenants.allowed();
        Function<String, List<Instance>> announced = directory.replicas();
        List<Views.Facts> facts = new ArrayList<>();
        all.forEach((directive, deployment) -> {
            if (deployment.address().isEmpty()) {
                return;
            }
            String key = deployment.key();
            boolean hasReplicas = !deployment.discovery().isService();
            if (deployment.machine().isPresent()) {
                watch(MachineNetwork.service(InetAddress.ofLiteral(deployment.address())));
            }
            if (hasReplicas) {
                watch(key);
            }
            facts.add(new Views.Facts(
                    deployment,
                    wanted(deployment, directive),
                    engine.node(),
                    here.getOrDefault(key, List.of()),
                    hasReplicas ? announced.apply(key) : List.of(),
                    deployment.endpoint().selection() == Selection.LOAD_BASED ? loads : Map.of(),
                    deployment.publishes() && isSelected(directive, nodes),
                    Optional.ofNullable(allowed.get(deployment.namespace()))));
        });
        return facts;
    }

    private static boolean needsReports(Deployment deployment) {
        return deployment.endpoint().selection() == Selection.LOAD_BASED
                || (deployment.publishes() && !deployment.placement().roles().isEmpty());
    }

    private boolean isSelected(Directive directive, List<NodeReport> nodes) {
        List<String> roles = nodes.stream()
                .filter(node -> node.peer().equals(engine.node()))
                .flatMap(node -> node.roles().stream())
                .toList();
        Map<String, String> labels =
                identity.member(PeerId.parse(engine.node())).map(Member::labels).orElse(Map.of());
        return directive.selector().selects(roles, labels, directive.selector().least());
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

    private void watch(String service) {
        if (watches.size() < MAX_WATCHES) {
            watches.computeIfAbsent(service, name -> directory.watch(name, found -> news.release()));
        }
    }

    /// Virtual machines have the addresses of their services themselves.
    private void lead(List<Deployment> deployments) {
        Map<String, InetAddress> addresses = new HashMap<>();
        deployments.forEach(each -> addresses.put(MachineEngine.name(each), InetAddress.ofLiteral(each.address())));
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
    private Optional<Dns> names(InetAddress gateway, String ending) {
        namesProblem = Optional.empty();
        try {
            DnsSettings usual = DnsSettings.of(gateway);
            return Optional.of(new Dns(new DnsSettings(usual.address(), ending, usual.resolvers())));
        } catch (IOException | IllegalArgumentException e) {
            namesProblem = Optional.of(e.getMessage());
            LOG.log(Level.WARNING, "DNS is unavailable to this node's containers: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    private int wanted(Deployment deployment, Directive directive) {
        return deployment.replicas() == Deployment.EVERYWHERE
                ? director.placement(directive).size()
                : deployment.replicas();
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
        return problems;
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

    private static void close(AutoCloseable one) {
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
        watches.values().forEach(Services::close);
        unready.close();
        portProblems.close();
        endpoints.close();
        names.ifPresent(Services::close);
    }
}
