package network.mycelium.containers.provider.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import network.mycelium.containers.provider.namespace.QuotaLedger;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.support.json.Fields;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The health and metrics of tenants, and the description of their statements.
@Component
public final class NamespaceStatus implements HealthCheck, MetricSource, StatementDescriber {
    private final Admission admission;
    private final Tenants tenants;

    @Activate
    public NamespaceStatus(@Reference Admission admission, @Reference Tenants tenants) {
        this.admission = admission;
        this.tenants = tenants;
    }

    @Override
    public String name() {
        return "namespaces";
    }

    @Override
    public Finding look() {
        Set<String> names = tenants.names();
        Stream<Problem> awaited = tenants.awaited().stream()
                .map(name -> new Problem(
                        "the tenant %s has deployments, but this node lacks its quota, so they do not start"
                                .formatted(name),
                        "if that lasts, see `network fallen`, or repeat `container namespace set %s`".formatted(name)));
        Stream<Problem> exceeded = names.stream()
                .flatMap(name -> admission.ledger(name).stream())
                .flatMap(ledger -> ledger.problems().stream())
                .map(problem -> new Problem(
                        problem, "change that deployment, or raise the quota with `container namespace set`"));
        return new Finding(
                "%d with a quota".formatted(names.size()),
                Stream.concat(awaited, exceeded).toList());
    }

    @Override
    public List<Metric> read() {
        List<Sample> used = new ArrayList<>();
        List<Sample> limits = new ArrayList<>();
        for (String name : tenants.names()) {
            tenants.quota(name).ifPresent(quota -> {
                var ledger = new QuotaLedger(quota, admission.members(name));
                for (Resource resource : Resource.values()) {
                    Map<String, String> labels = Map.of("namespace", name, "resource", Fields.word(resource));
                    double unit = resource == Resource.CPUS ? 1000 : 1;
                    used.add(new Sample("", labels, ledger.used(resource) / unit));
                    Optional.ofNullable(quota.limits().get(resource))
                            .ifPresent(limit -> limits.add(new Sample("", labels, limit / unit)));
                }
            });
        }
        return List.of(
                new Metric("mycelium_namespace_used", Type.GAUGE, "Bytes, CPUs or replicas that a tenant uses.", used),
                new Metric(
                        "mycelium_namespace_quota",
                        Type.GAUGE,
                        "Bytes, CPUs or replicas that a tenant may use.",
                        limits));
    }

    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!statement.kind().equals(Tenants.KIND)) {
            return Optional.empty();
        }
        if (statement.body().length == 0) {
            return Optional.of(List.of("removes the quota and isolation"));
        }
        Quota quota = Quota.parse(statement.body());
        List<String> facts = new ArrayList<>();
        for (Resource resource : Resource.values()) {
            Long limit = quota.limits().get(resource);
            facts.add("%s quota %s".formatted(resource.label(), limit == null ? "none" : resource.show(limit)));
        }
        facts.add("volume size " + Resource.VOLUMES.show(quota.volumeSize()));
        quota.allowed().forEach(other -> facts.add("reachable from " + other));
        quota.egress().forEach(target -> facts.add("may reach " + target));
        return Optional.of(facts);
    }
}
