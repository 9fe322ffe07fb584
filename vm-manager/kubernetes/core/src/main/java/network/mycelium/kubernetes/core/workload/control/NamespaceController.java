package network.mycelium.kubernetes.core.workload.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.containers.TaskStatus;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.compile.NamespaceCompiler;
import network.mycelium.kubernetes.core.workload.field.Findings;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;
import network.mycelium.kubernetes.core.workload.sign.Signer;
import network.mycelium.kubernetes.core.workload.status.DerivedState;
import network.mycelium.kubernetes.core.workload.status.NamespaceState;
import network.mycelium.kubernetes.core.workload.status.Nodes;
import network.mycelium.kubernetes.core.workload.status.Observation;

/// Signs and shows the objects of one namespace. It compiles and derives again only when something has changed, or
/// after ten seconds for what depends on time or on other namespaces. For one thread.
final class NamespaceController {
    private static final Duration REFRESH = Duration.ofSeconds(10);
    /// These can be many, and are never derived, so a pass does not list them.
    private static final List<Kind> DATA = List.of(Kind.CONFIG_MAP, Kind.SECRET);

    private static final List<Kind> WATCHED = Stream.of(Kind.values())
            .filter(kind -> kind.isNamespaced() && kind.treatment() == Kind.Treatment.IMPLEMENTED && kind != Kind.LEASE)
            .filter(kind -> !DATA.contains(kind))
            .toList();

    private final String namespace;
    private final ObjectView view;
    private final NativeView natives;
    private final Signer signer;
    /// The runs of jobs that have ended for good, by the `uid` of their native deployment.
    private final Map<String, List<JobRunStatus>> finishedRuns = new HashMap<>();

    private List<CompiledObject> compiled = List.of();
    private List<Object> compiledFrom = List.of();
    private List<Object> derivedFrom = List.of();
    private Instant refreshed = Instant.EPOCH;
    private List<NamespaceState.Observed> observed = List.of();

    NamespaceController(String namespace, ObjectView view, NativeView natives, Signer signer) {
        this.namespace = namespace;
        this.view = view;
        this.natives = natives;
        this.signer = signer;
    }

    List<CompiledObject> compiled() {
        return compiled;
    }

    /// Why objects are not in effect, by their keys.
    Map<ObjectKey, Findings.Obstacle> obstacles() {
        Map<ObjectKey, Findings.Obstacle> all = new LinkedHashMap<>();
        observed.forEach(each ->
                each.seen().obstacle().ifPresent(why -> all.put(each.compiled().key(), why)));
        return all;
    }

    /// Makes the next pass derive again, as after a write that failed.
    void invalidate() {
        derivedFrom = List.of();
    }

    /// @param deployed the native deployments of the namespace, by name
    /// @param shared changes with what other namespaces contribute
    /// @return what the store should show; empty if nothing has changed
    Optional<DerivedState> pass(Map<String, NativeDeployment> deployed, Nodes nodes, Object shared, Instant now)
            throws IOException {
        if (Duration.between(refreshed, now).abs().compareTo(REFRESH) >= 0) {
            refreshed = now;
            compiledFrom = List.of();
            invalidate();
        }
        List<JsonObject> objects = WATCHED.stream()
                .flatMap(kind -> view.list(kind, namespace).stream())
                .toList();
        List<Long> data = DATA.stream().map(kind -> view.stamp(kind, namespace)).toList();
        // Its objects are deleted one by one, and a workload must not restart for each that it loses.
        boolean isEnding = isTerminating(view, namespace);
        List<Object> inputs = List.of(
                shared, isEnding, data, versions(objects.stream().filter(object -> !Annotations.isDerived(object))));
        if (!inputs.equals(compiledFrom)) {
            compiled = isEnding
                    ? List.of()
                    : new NamespaceCompiler(view, namespace)
                            .compileAll(instance -> deployed.containsKey(instance)
                                    ? deployed.get(instance).signed()
                                    : JsonObject.EMPTY);
            compiledFrom = inputs;
        }
        List<Optional<Findings.Obstacle>> obstacles = compiled.stream()
                .map(each -> signer.sign(each, Optional.ofNullable(deployed.get(each.instance()))))
                .toList();
        List<NamespaceState.Observed> all = new ArrayList<>();
        for (int i = 0; i < compiled.size(); i++) {
            all.add(new NamespaceState.Observed(compiled.get(i), observe(compiled.get(i), deployed, obstacles.get(i))));
        }
        observed = all;
        finishedRuns
                .keySet()
                .retainAll(deployed.values().stream()
                        .map(each -> each.signed().text("uid"))
                        .collect(Collectors.toSet()));
        boolean isActive = view.get(ObjectKey.ofNamespace(namespace))
                .filter(each -> !Metadata.isTerminating(each))
                .isPresent();
        List<Observation> shown = deployed.values().stream()
                .filter(each -> isActive && NamespaceState.isShown(each))
                .map(each ->
                        new Observation(Optional.of(each), true, Optional.empty(), List.of(), tasks(each, List.of())))
                .toList();
        List<Object> state = List.of(
                data,
                versions(objects.stream()),
                all.stream().map(NamespaceState.Observed::seen).toList(),
                shown,
                nodes);
        if (state.equals(derivedFrom)
                && objects.stream()
                        .noneMatch(object -> Annotations.isDerived(object) && Metadata.isTerminating(object))) {
            return Optional.empty();
        }
        derivedFrom = state;
        var derived = new DerivedState(view, now, nodes);
        new NamespaceState(derived, namespace).derive(all, shown);
        return Optional.of(derived);
    }

    static boolean isTerminating(ObjectView view, String namespace) {
        return view.get(ObjectKey.ofNamespace(namespace))
                .filter(Metadata::isTerminating)
                .isPresent();
    }

    /// Every write gives an object the highest version, and every deletion lowers the count.
    static List<Long> versions(Stream<JsonObject> objects) {
        var summary = objects.mapToLong(Metadata::version).summaryStatistics();
        return List.of(summary.getCount(), summary.getMax());
    }

    private Observation observe(
            CompiledObject object, Map<String, NativeDeployment> all, Optional<Findings.Obstacle> obstacle)
            throws IOException {
        Optional<NativeDeployment> deployed =
                Optional.ofNullable(all.get(object.instance())).filter(each -> object.owns(each.signed()));
        if (deployed.isEmpty()) {
            return new Observation(deployed, false, obstacle, List.of(), Map.of());
        }
        JsonObject signed = deployed.get().signed();
        List<JobRunStatus> runs = signed.has("job") ? runs(object, signed.text("uid")) : List.of();
        return new Observation(deployed, object.hasProgramOf(signed), obstacle, runs, tasks(deployed.get(), runs));
    }

    private List<JobRunStatus> runs(CompiledObject job, String uid) throws IOException {
        if (finishedRuns.containsKey(uid)) {
            return finishedRuns.get(uid);
        }
        List<JobRunStatus> runs = natives.runs(job.instance());
        if (Workload.of(job.source()).runsOnce()
                && !runs.isEmpty()
                && runs.getLast().ended().isPresent()) {
            finishedRuns.put(uid, runs);
        }
        return runs;
    }

    private Map<String, TaskStatus> tasks(NativeDeployment deployed, List<JobRunStatus> runs) {
        Map<String, TaskStatus> tasks = new HashMap<>();
        String uid = deployed.signed().text("uid");
        for (ReplicaStatus replica : deployed.distinctReplicas()) {
            String selector = Observation.selector(deployed.instance(), replica);
            natives.task(selector, uid + replica.revision() + replica.node(), replica.ready())
                    .ifPresent(task -> tasks.put(selector, task));
        }
        runs.stream()
                .flatMap(run -> run.attempts().stream())
                .filter(attempt -> attempt.state() == JobRunStatus.State.RUNNING)
                .map(attempt -> Observation.selector(deployed.instance(), attempt))
                .forEach(selector -> natives.task(selector, uid, false).ifPresent(task -> tasks.put(selector, task)));
        return tasks;
    }
}
