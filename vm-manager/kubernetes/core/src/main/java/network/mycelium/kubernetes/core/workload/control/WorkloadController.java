package network.mycelium.kubernetes.core.workload.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.kubernetes.core.api.GarbageCollector;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectChange;
import network.mycelium.kubernetes.core.store.ObjectStore;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;
import network.mycelium.kubernetes.core.workload.sign.Signer;
import network.mycelium.kubernetes.core.workload.status.DerivedState;
import network.mycelium.kubernetes.core.workload.status.NamespaceState;
import network.mycelium.kubernetes.core.workload.status.Nodes;

/// Makes the native deployments follow the objects, and the store show what runs. The elected operator node runs it.
/// For one thread.
public final class WorkloadController {
    private static final Duration EXPIRY_PERIOD = Duration.ofSeconds(10);

    private final ObjectStore store;
    private final ControllerWrites writes;
    private final NativeView natives;
    private final Signer signer;
    private final InstantSource clock;
    private final StateWriter writer;
    private final EventLog events;
    private final Map<String, NamespaceController> namespaces = new TreeMap<>();
    private Instant expired = Instant.EPOCH;

    /// The result of a pass.
    ///
    /// @param isEmpty whether there is neither a workload nor a native deployment
    /// @param problems why objects are not in effect, each after the object's name
    public record Report(boolean isEmpty, List<String> problems) {}

    public WorkloadController(
            ObjectStore store, ControllerWrites writes, NativeView natives, Signer signer, InstantSource clock) {
        this.store = store;
        this.writes = writes;
        this.natives = natives;
        this.signer = signer;
        this.clock = clock;
        this.writer = new StateWriter(store, writes, natives);
        this.events = new EventLog(store, writes);
    }

    /// Whether a change of the store calls for a pass.
    public static boolean isRelevant(ObjectChange change) {
        Kind kind = change.key().kind();
        return kind.treatment() == Kind.Treatment.IMPLEMENTED && kind != Kind.LEASE && kind != Kind.INGRESS;
    }

    /// @throws StatusException without a majority. Then it has signed nothing, because its objects may be outdated
    public Report pass() {
        store.sync();
        store.requireComplete(Kind.SECRET);
        signer.begin();
        Instant now = clock.instant();
        List<NativeDeployment> deployed = natives.deployments();
        var nodes = new Nodes(natives.nodes());
        List<String> problems = new ArrayList<>();
        Map<String, Map<String, NativeDeployment>> byNamespace = new TreeMap<>();
        store.list(Kind.NAMESPACE, "").forEach(each -> byNamespace.put(Metadata.name(each), new TreeMap<>()));
        for (NativeDeployment each : deployed) {
            String namespace =
                    each.signed().getOrDefault("namespace", "default").toString();
            byNamespace.computeIfAbsent(namespace, _ -> new TreeMap<>()).put(each.instance(), each);
            CompiledObject.ownerOf(each.signed()).ifPresent(owner -> removeIfDeleted(each, owner, problems));
        }
        namespaces.keySet().retainAll(byNamespace.keySet());
        Object shared = shared();
        byNamespace.forEach((name, own) -> {
            NamespaceController namespace =
                    namespaces.computeIfAbsent(name, _ -> new NamespaceController(name, store, natives, signer));
            // One namespace that cannot be written must not hold up the others.
            guarded("namespace " + name, problems, namespace::invalidate, () -> {
                if (own.values().stream().anyMatch(NamespaceState::isShown)) {
                    GarbageCollector.ensureNamespace(writes, name);
                }
                namespace.pass(own, nodes, shared, now).ifPresent(state -> write(state, name, now));
            });
            namespace.obstacles().forEach((key, why) -> problems.add("%s: %s".formatted(key, why.message())));
        });
        List<CompiledObject> compiled = namespaces.values().stream()
                .flatMap(each -> each.compiled().stream())
                .toList();
        signer.collectValues(compiled, deployed);
        guarded("nodes and events", problems, () -> {}, () -> {
            var cluster = new DerivedState(store, now, nodes);
            nodes.derive(cluster);
            writer.write(cluster, "", now);
            expire(now);
        });
        return new Report(compiled.isEmpty() && deployed.isEmpty(), problems);
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void guarded(String subject, List<String> problems, Runnable failed, Work work) {
        try {
            work.run();
        } catch (IOException | RuntimeException e) {
            failed.run();
            if (e instanceof StatusException status && status.code() == 503) {
                throw status;
            }
            problems.add("%s: %s"
                    .formatted(subject, e instanceof StatusException || e instanceof IOException ? e.getMessage() : e));
        }
    }

    /// What the documents of one namespace take from others: the pods and namespaces that policies select.
    private Object shared() {
        return store.list(Kind.NETWORK_POLICY, "").isEmpty()
                ? List.of()
                : List.of(
                        NamespaceController.versions(store.list(Kind.NAMESPACE, "").stream()),
                        Workload.all(store, "").stream()
                                .map(each -> List.of(each.key(), each.labels()))
                                .toList());
    }

    /// Only a signed deletion stops a workload. An object that is merely absent may have been lost.
    private void removeIfDeleted(NativeDeployment deployed, ObjectKey owner, List<String> problems) {
        Optional<JsonObject> object = store.get(owner);
        if (object.map(each -> Metadata.isTerminating(each) || Annotations.isDerived(each))
                        .orElseGet(() -> store.wasDeleted(owner))
                || NamespaceController.isTerminating(store, owner.namespace())) {
            signer.delete(deployed)
                    .ifPresent(why -> problems.add("%s is not removed: %s".formatted(owner, why.message())));
        } else if (object.isEmpty()) {
            problems.add(("%s is missing, and its deployment keeps running: run `kubernetes adopt` if its --dry-run"
                            + " lists the object; otherwise restore it from a backup, or run `undeploy %s`")
                    .formatted(owner, deployed.instance()));
        }
    }

    private void write(DerivedState state, String namespace, Instant now) {
        writer.write(state, namespace, now);
        for (JsonObject event : state.events()) {
            if (events.record(event, now)) {
                expired = Instant.EPOCH;
            }
        }
    }

    private void expire(Instant now) {
        if (Duration.between(expired, now).abs().compareTo(EXPIRY_PERIOD) < 0) {
            return;
        }
        events.expire(now);
        writer.prune();
        for (JsonObject job : store.list(Kind.JOB, "")) {
            if (job.has("spec", "ttlSecondsAfterFinished")
                    && Metadata.finalizers(job).isEmpty()
                    && Workload.of(job)
                            .finishTime()
                            .filter(end -> !end.plusSeconds(job.number("spec", "ttlSecondsAfterFinished"))
                                    .isAfter(now))
                            .isPresent()) {
                writes.delete(ObjectKey.of(job), Metadata.uid(job));
            }
        }
        expired = now;
    }
}
