package network.mycelium.containers.provider.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.driver.FirewallGuard;
import network.mycelium.containers.provider.machine.Endophytes;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.status.StatusLine;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// How many containers run, what keeps others from it, and what all of them use.
@Component
public final class ContainersStatus implements StatusLine, HealthCheck, MetricSource {
    private static final int MAX_NAMED = 5;

    private final Engine engine;
    private final LocalDeployments deployments;
    private final Services services;
    private final Endophytes endophytes;
    private final FirewallGuard firewall;

    @Activate
    public ContainersStatus(
            @Reference Engine engine,
            @Reference LocalDeployments deployments,
            @Reference Services services,
            @Reference Endophytes endophytes,
            @Reference FirewallGuard firewall) {
        this.engine = engine;
        this.deployments = deployments;
        this.services = services;
        this.endophytes = endophytes;
        this.firewall = firewall;
    }

    @Override
    public String name() {
        return "containers";
    }

    @Override
    public Object value() {
        long healthy = deployments.instances().values().stream()
                .filter(each -> each.state() == State.HEALTHY)
                .count();
        List<ServiceView> all = services.all();
        return engine.problem()
                .orElseGet(() -> "%d of %d ready, %d services%s"
                        .formatted(healthy, deployments.instances().size(), all.size(), outages(all)));
    }

    /// They fail no check here, or one service would take all nodes out of a load balancer.
    static String outages(List<ServiceView> services) {
        List<String> keys = services.stream()
                .filter(view -> view.wanted() > 0 && !view.ports().isEmpty())
                .filter(view -> view.replicas().stream().noneMatch(Replica::serving))
                .map(ServiceView::key)
                .toList();
        if (keys.isEmpty()) {
            return "";
        }
        String named = String.join(", ", keys.subList(0, Math.min(MAX_NAMED, keys.size())));
        return "; no ready replica: %s%s (see `container services`)"
                .formatted(named, keys.size() > MAX_NAMED ? " and %d more".formatted(keys.size() - MAX_NAMED) : "");
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        engine.problem()
                .ifPresent(
                        why -> problems.add(
                                new Problem(
                                        "this node cannot run containers: " + why,
                                        "see `component info containers` for the requirements; other nodes run the containers meanwhile")));
        firewall.problem()
                .ifPresent(why -> problems.add(new Problem(
                        "the firewall rules of containers cannot be loaded: " + why,
                        "check that `nft list ruleset` works; containers may not be isolated meanwhile")));
        firewall.blockage()
                .ifPresent(found -> problems.add(new Problem(
                        "this host's firewall drops the traffic of containers: " + found.traffic(), found.remedy())));
        deployments.instances().forEach((instance, health) -> {
            if (health.state() == State.FAILED || health.state() == State.UNFIT) {
                problems.add(new Problem(
                        "%s is not ready on this node: %s".formatted(instance, health.problem()),
                        "see `container logs %s`".formatted(instance)));
            }
        });
        deployments
                .stalled()
                .forEach((instance, why) -> problems.add(new Problem(
                        "%s has not started here: %s".formatted(instance, why),
                        "see `container services %s` and `network status`".formatted(instance))));
        endophytes
                .problems()
                .forEach((instance, why) -> problems.add(new Problem(
                        "%s would not survive this node: %s".formatted(instance, why),
                        "the node keeps trying to create a standby; see `ram status`")));
        services.problems()
                .forEach((service, why) -> problems.add(new Problem(
                        "%s is unreachable from this node: %s".formatted(service, why),
                        "check whether another process on this host uses that address or port")));
        Set<String> unreachable = services.unreachable();
        services.all().stream()
                .filter(view -> view.replicas().stream()
                        .anyMatch(replica -> replica.serving() && unreachable.contains(replica.node())))
                .forEach(view -> problems.add(new Problem(
                        "this node cannot connect to a replica of " + view.key(),
                        "`container services` names its node; check the links and firewalls between the two")));
        String warning = engine.partsNow()
                .flatMap(parts -> parts.runtime().warning())
                .map(text -> "; " + text)
                .orElse("");
        return new Finding(value() + warning, problems);
    }

    @Override
    public List<Metric> read() {
        List<Sample> memory = new ArrayList<>();
        List<Sample> processors = new ArrayList<>();
        List<Sample> killed = new ArrayList<>();
        List<Sample> restarts = new ArrayList<>();
        for (Container container : engine.partsNow().stream()
                .flatMap(parts -> parts.runtime().containers().stream())
                .toList()) {
            Map<String, String> label = Map.of("container", container.id());
            Usage usage = container.usage();
            memory.add(new Sample("", label, usage.memoryBytes()));
            processors.add(new Sample("", label, usage.processorTime().toNanos() / 1e9));
            killed.add(new Sample("", label, usage.outOfMemory()));
            restarts.add(new Sample("", label, container.restarts()));
        }
        List<Sample> connections = new ArrayList<>();
        List<Sample> failures = new ArrayList<>();
        services.usage().forEach((service, usage) -> {
            Map<String, String> label = Map.of("service", service);
            connections.add(new Sample("", label, usage.connections()));
            failures.add(new Sample("", label, usage.failures()));
        });
        return List.of(
                new Metric("mycelium_container_memory_bytes", Type.GAUGE, "Memory that a container uses.", memory),
                new Metric(
                        "mycelium_container_processor_seconds_total",
                        Type.COUNTER,
                        "CPU time of a container since its start.",
                        processors),
                new Metric(
                        "mycelium_container_out_of_memory_total",
                        Type.COUNTER,
                        "Processes killed for exceeding their container's memory limit.",
                        killed),
                new Metric("mycelium_container_restarts_total", Type.COUNTER, "Restarts of containers.", restarts),
                new Metric(
                        "mycelium_service_connections",
                        Type.GAUGE,
                        "Open connections to a service on this node.",
                        connections),
                new Metric(
                        "mycelium_service_failures_total",
                        Type.COUNTER,
                        "Connections on this node that found no replica.",
                        failures),
                new Metric(
                        "mycelium_service_bytes_total",
                        Type.COUNTER,
                        "Bytes that this node proxied for services, in both directions.",
                        List.of(new Sample("", Map.of(), services.bytes()))));
    }
}
