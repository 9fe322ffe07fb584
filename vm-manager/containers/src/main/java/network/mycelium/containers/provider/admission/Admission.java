package network.mycelium.containers.provider.admission;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.Job;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.DocumentAdmission;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.job.CronSchedule;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.QuotaLedger;
import network.mycelium.containers.provider.namespace.TenantRules;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.node.resources.GrantSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The view of all signed deployments that the checks before signing and the checks on the nodes share. Thread-safe.
@Component(service = {Admission.class, DocumentAdmission.class})
public final class Admission implements DocumentAdmission {
    private final Director director;
    private final Tenants tenants;
    private final DeploymentDirectives directives;
    /// Guarded by this.
    private final Directed directed = new Directed();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile GrantSource market;

    private final GrantAdmission grants = new GrantAdmission(() -> Optional.ofNullable(market));

    @Activate
    public Admission(@Reference Engine engine, @Reference Director director, @Reference Tenants tenants) {
        this.director = director;
        this.tenants = tenants;
        this.directives = new DeploymentDirectives(engine.addresses(), director);
    }

    private synchronized Map<Directive, Deployment> signed() {
        return directed.all(director.directives());
    }

    DependencyGraph graph() {
        Map<String, Deployment> all = new HashMap<>();
        signed().values().forEach(each -> all.put(each.instance(), each));
        return new DependencyGraph(all);
    }

    /// In the order of their signing. After a rollback, the deployment that runs is the earlier one.
    List<Deployment> members(String namespace) {
        return signed().entrySet().stream()
                .filter(each -> each.getValue().namespace().equals(namespace))
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing(Directive::issued).thenComparing(Directive::key)))
                .map(each -> each.getKey().rollout().isEmpty()
                        ? each.getValue()
                        : directives.standing(each.getKey()).deployment())
                .toList();
    }

    private List<Deployment> members(String namespace, List<Deployment> planned) {
        Map<String, Deployment> all = new LinkedHashMap<>();
        Stream.concat(members(namespace).stream(), planned.stream())
                .filter(each -> each.namespace().equals(namespace))
                .forEach(each -> all.put(each.key(), each));
        return List.copyOf(all.values());
    }

    /// Empty if the namespace is not a tenant.
    Optional<QuotaLedger> ledger(String namespace) {
        return tenants.quota(namespace).map(quota -> new QuotaLedger(quota, members(namespace)));
    }

    @Override
    public Map<String, Object> withDefaults(Map<String, Object> fields) {
        Map<String, Object> all = new LinkedHashMap<>(fields);
        if (fields.get("job") != null) {
            // A node of an earlier version does not know jobs, and would restart the program forever.
            all.putIfAbsent("restart", "never");
        }
        all.remove(Document.TENANT);
        if (fields.get("namespace") instanceof String namespace) {
            tenants.since(namespace).ifPresent(since -> all.put(Document.TENANT, since));
        }
        boolean isTenant = all.containsKey(Document.TENANT);
        boolean isContainer = !fields.containsKey("machine")
                && !"service".equals(fields.get("kind"))
                && Driver.CONTAINER.equals(fields.getOrDefault("driver", Driver.CONTAINER));
        if (isTenant && isContainer && fields.getOrDefault("security", Map.of()) instanceof Map<?, ?> given) {
            Map<Object, Object> security = new LinkedHashMap<>(given);
            security.putIfAbsent("userNamespace", true);
            all.put("security", security);
        }
        return grants.withDefaults(all);
    }

    @Override
    public void check(Deployment deployment, List<Deployment> planned) {
        deployment.job().filter(Job::isScheduled).ifPresent(job -> CronSchedule.check(job.schedule()));
        grants.check(deployment, () -> Stream.concat(signed().values().stream(), planned.stream()));
        if (!deployment.dependsOn().isEmpty()) {
            DependencyGraph graph = graph();
            planned.forEach(each -> graph.deployments().put(each.instance(), each));
            graph.deployments().put(deployment.instance(), deployment);
            graph.cycle(deployment.instance())
                    .or(() -> deployment.dependsOn().stream()
                            .flatMap(each -> graph.mismatch(each).stream())
                            .findFirst())
                    .ifPresent(why -> {
                        throw new IllegalArgumentException("dependsOn: %s.".formatted(why));
                    });
        }
        tenants.quota(deployment.namespace())
                .flatMap(quota -> refusal(quota, members(deployment.namespace(), planned), deployment))
                .or(() -> TenantRules.foreignVolume(
                        deployment, name -> tenants.quota(name).isPresent()))
                .ifPresent(why -> {
                    throw new IllegalArgumentException(
                            "%s is refused: %s. See `container namespaces`.".formatted(deployment.instance(), why));
                });
    }

    /// A change that needs nothing more is accepted, so that a namespace above its quota can shrink.
    static Optional<String> refusal(Quota quota, List<Deployment> members, Deployment wanted) {
        boolean shrinks = TenantRules.violations(wanted, quota).isEmpty()
                && members.stream()
                        .anyMatch(old -> old.key().equals(wanted.key()) && QuotaLedger.isWithin(quota, wanted, old));
        List<Deployment> all = Stream.concat(
                        members.stream().filter(each -> !each.key().equals(wanted.key())), Stream.of(wanted))
                .toList();
        return new QuotaLedger(quota, all)
                .grant(wanted)
                .map(QuotaLedger.Grant::reason)
                .filter(why -> !why.isEmpty() && !shrinks);
    }
}
