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
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Endpoint.Selection;
import network.mycelium.containers.network.ServiceView;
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
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Stream;
import network.mycelium.spores.service.Directory;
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

    private record Served(Deployment deployment, ServiceView view) {}

    private final Engine engine;
    private final LocalDeployments deployments;
    private final Directory directory;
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
            @Reference Host host) {
        this.domain = config.domain();
        this.engine = engine;
        this.deployments = deployments;
        this.machines = machines;
        this.directory = directory;
        this.director = director;
        this.presence = presence;
        this.endpoints = new Endpoints(EndpointSettings.of(engine.node()), new NodeDialer(host));
        this.listening.add(deployments.listen(news::release));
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
                    served.get().values().forEach(each -> names.ifPresent(dns -> dns.serve(each.view())));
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
            return Optional.of(engine.parts().network().gateway());
        } catch (UnfitException e) {
            LOG.log(Level.WARNING, "Services are unreachable from this node: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    private void refresh(boolean isReached) {
        presence();
        Map<String, Served> now = new TreeMap<>();
        List<LocalReplica> local = deployments.replicas();
        for (var each : directed.all(director.directives()).entrySet()) {
            Deployment deployment = each.getValue();
            if (!deployment.address().isEmpty()) {
                if (deployment.machine().isPresent()) {
                    watch(MachineNetwork.service(InetAddress.ofLiteral(deployment.address())));
                }
                watch(deployment.key());
                ServiceView view = Views.of(
                        deployment,
                        wanted(deployment, each.getKey()),
                        engine.node(),
                        local,
                        directory.find(deployment.key()),
                        deployment.endpoint().selection() == Selection.LOAD_BASED
                                ? NodeLoad.of(director.nodes())
                                : Map.of());
                now.put(deployment.key(), new Served(deployment, view));
            }
        }
        Map<String, Served> before = served.getAndSet(Map.copyOf(now));
        now.forEach((key, each) -> {
            if (isReached
                    && (!each.equals(before.get(key)) || endpoints.problems().containsKey(key))) {
                if (each.deployment().machine().isEmpty()) {
                    endpoints.serve(each.view());
                }
                names.ifPresent(dns -> dns.serve(each.view()));
            }
        });
        before.keySet().stream().filter(key -> !now.containsKey(key)).forEach(key -> {
            endpoints.drop(key);
            names.ifPresent(dns -> dns.drop(key));
            close(watches.remove(key));
            close(watches.remove(MachineNetwork.service(before.get(key).view().address())));
        });
        if (isReached) {
            lead(now.values().stream()
                    .map(Served::deployment)
                    .filter(each -> each.machine().isPresent())
                    .toList());
        }
    }

    private void watch(String service) {
        watches.computeIfAbsent(service, name -> directory.watch(name, found -> news.release()));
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
        return problems;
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
        endpoints.close();
        names.ifPresent(Services::close);
    }
}
