package network.mycelium.containers.provider.admission;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.containers.core.Dependency;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.ContainerId;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.containers.provider.directory.StableDirectory;
import network.mycelium.containers.provider.driver.RuntimeTask;
import network.mycelium.containers.provider.driver.StartGuard;
import network.mycelium.containers.provider.job.JobStore;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.QuotaLedger;
import network.mycelium.containers.provider.namespace.QuotaLedger.Grant;
import network.mycelium.containers.provider.namespace.TenantRules;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.identity.Statements;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import network.mycelium.support.json.Fields;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Applies dependencies and quotas to the replicas of this node. Thread-safe.
@Component(service = StartGuard.class)
public final class ReplicaGuard implements StartGuard {
    private static final Duration PERIOD = Duration.ofSeconds(10);
    /// Lets the director read a new statement first.
    private static final Duration SETTLE = Duration.ofMillis(500);

    private final Admission admission;
    private final Tenants tenants;
    private final StableDirectory directory;
    private final JobStore jobs;
    private final Statements statements;
    private final ControlLoop loop = ControlLoop.every("replica-guard", PERIOD, this::review);
    private final Map<RuntimeTask, Runnable> tasks = new ConcurrentHashMap<>();
    /// By their names. Only the loop uses them.
    private final Map<String, Registration> markers = new HashMap<>();

    private AutoCloseable listening;

    @Activate
    public ReplicaGuard(
            @Reference Admission admission,
            @Reference Tenants tenants,
            @Reference StableDirectory directory,
            @Reference JobStore jobs,
            @Reference Statements statements) {
        this.admission = admission;
        this.tenants = tenants;
        this.directory = directory;
        this.jobs = jobs;
        this.statements = statements;
    }

    @Activate
    public void activate() {
        listening = statements.listen(_ -> loop.wakeAfter(SETTLE));
        loop.start();
    }

    @Override
    public Permit permit(Deployment deployment) {
        if (tenants.isAwaited(deployment.namespace())) {
            return new Permit(
                    0, "waits for `container namespace set %s` to reach this node".formatted(deployment.namespace()));
        }
        Permit permit = TenantRules.foreignVolume(
                        deployment, name -> tenants.quota(name).isPresent())
                .map(why -> new Permit(0, why))
                .orElseGet(() -> byQuota(deployment, admission.ledger(deployment.namespace())));
        if (permit.replicas() == 0 || deployment.dependsOn().isEmpty()) {
            return permit;
        }
        DependencyGraph graph = admission.graph();
        for (Dependency dependency : deployment.dependsOn()) {
            Optional<String> unmet = graph.mismatch(dependency).or(() -> unmet(dependency, graph));
            if (unmet.isPresent()) {
                // Concurrent writers can sign a cycle.
                String why = graph.cycle(Deployment.instance(deployment.name(), deployment.namespace()))
                        .orElse(unmet.get());
                return new Permit(
                        0,
                        "waits until %s is %s%s"
                                .formatted(
                                        dependency.instance(),
                                        Fields.word(dependency.condition()),
                                        why.isEmpty() ? "" : ": " + why));
            }
        }
        return permit;
    }

    private Permit byQuota(Deployment deployment, Optional<QuotaLedger> ledger) {
        if (ledger.isEmpty()) {
            return Permit.ALL;
        }
        // The ledger has the newest revision, and this may be an earlier one.
        List<String> violations = TenantRules.violations(
                deployment, tenants.quota(deployment.namespace()).orElse(Quota.UNLIMITED));
        if (!violations.isEmpty()) {
            return new Permit(0, String.join("; ", violations));
        }
        Grant grant = ledger.get().grant(deployment).orElse(new Grant(0, "its directive was withdrawn"));
        return grant.reason().isEmpty() ? Permit.ALL : new Permit(grant.replicas(), grant.reason());
    }

    /// Empty if the condition is met; otherwise details, which may be an empty text.
    private Optional<String> unmet(Dependency dependency, DependencyGraph graph) {
        Deployment target = graph.deployments().get(dependency.instance());
        if (target == null) {
            return Optional.of("it is not deployed");
        }
        if (target.job().isPresent()) {
            return jobs.unmet(target, dependency.condition() == Dependency.Condition.COMPLETED);
        }
        boolean isMet =
                !AnnouncedReplica.of(target, directory.find(target.key())).isEmpty()
                        || (dependency.condition() == Dependency.Condition.STARTED
                                && !directory.find(marker(target)).isEmpty());
        return isMet ? Optional.empty() : Optional.of(target.replicas() == 0 ? "it is scaled to 0" : "");
    }

    /// A replica is registered under its service only once it is ready, so its start needs an entry of its own.
    private static String marker(Deployment deployment) {
        return ContainerId.of(deployment.uid() + "0", deployment.key()) + ".started";
    }

    @Override
    public void watch(RuntimeTask task, Runnable restart) {
        tasks.put(task, restart);
        task.cleanup().add(() -> {
            tasks.remove(task);
            loop.wakeAfter(SETTLE);
        });
        loop.wakeSpaced(SETTLE);
    }

    private void review() {
        Map<RuntimeTask, Runnable> running = Map.copyOf(tasks);
        Map<String, Optional<QuotaLedger>> ledgers = new HashMap<>();
        running.forEach((task, restart) -> {
            Deployment deployment = task.deployment();
            Optional<QuotaLedger> ledger = ledgers.computeIfAbsent(deployment.namespace(), admission::ledger);
            // The reconciler drains what is no longer deployed.
            boolean isDeployed = ledger.flatMap(each -> each.grant(deployment)).isPresent();
            if (isDeployed && task.number() > byQuota(deployment, ledger).replicas() && tasks.remove(task) != null) {
                restart.run();
            }
        });
        announce(running.keySet());
    }

    private void announce(Set<RuntimeTask> running) {
        Set<String> awaited = running.isEmpty()
                ? Set.of()
                : admission.graph().deployments().values().stream()
                        .flatMap(each -> each.dependsOn().stream())
                        .filter(each -> each.condition() == Dependency.Condition.STARTED)
                        .map(Dependency::instance)
                        .collect(Collectors.toSet());
        Set<String> wanted = running.stream()
                .map(RuntimeTask::deployment)
                .filter(each -> awaited.contains(Deployment.instance(each.name(), each.namespace())))
                .map(ReplicaGuard::marker)
                .collect(Collectors.toSet());
        for (String name : List.copyOf(markers.keySet())) {
            if (!wanted.contains(name)) {
                markers.remove(name).close();
            }
        }
        wanted.forEach(name ->
                markers.computeIfAbsent(name, _ -> directory.register(new Service(name, "none", Map.of()))));
    }

    @Deactivate
    public void deactivate() throws Exception {
        listening.close();
        loop.close();
        loop.join();
        markers.values().forEach(Registration::close);
    }
}
