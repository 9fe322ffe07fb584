package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.Claims;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;

/// Derives the status, the ControllerRevisions and the Pods of a StatefulSet or a DaemonSet.
final class SetState {
    private final DerivedState state;
    private final Workload workload;
    private final Observation seen;
    private final JsonObject sources;
    private final ReplicaPods pods;
    private final TemplateHistory history;

    SetState(DerivedState state, CompiledObject compiled, Observation seen) {
        this.state = state;
        this.workload = Workload.of(compiled.source());
        this.sources = compiled.document().child(CompiledObject.OWNER, "claims");
        this.seen = seen;
        this.pods = new ReplicaPods(workload, seen);
        this.history = new TemplateHistory(state, workload, pods);
    }

    void derive() {
        boolean isStateful = workload.kind() == Kind.STATEFUL_SET;
        history.entries().values().forEach(state::put);
        for (PodState pod : pods.all()) {
            JsonObject template = history.template(pods.templateOf(pod));
            PodObjects.derive(
                    state,
                    pod,
                    workload.object(),
                    isStateful ? withIdentity(template, pod) : template,
                    Annotations.CONTROLLER);
        }
        var conditions = new Conditions(workload.object(), state.now).obstacle(seen.obstacle(), "ReplicaFailure");
        JsonObject status = (isStateful ? statefulStatus() : daemonStatus())
                .with("observedGeneration", Metadata.generation(workload.object()))
                .with("conditions", conditions.list());
        state.edit(workload.object(), current -> current.with("status", status));
        if (seen.isRolledBack()) {
            state.event(
                    workload.object(),
                    "Warning",
                    "RolledBack",
                    "The nodes returned to the previous template. " + seen.problems());
        }
    }

    /// The template of one ordinal, with its claims.
    private JsonObject withIdentity(JsonObject template, PodState pod) {
        String ordinal = pod.name().substring(pod.name().lastIndexOf('-') + 1);
        List<JsonObject> volumes = new ArrayList<>(template.children("spec", "volumes"));
        for (JsonObject claim : ordinal.matches("\\d{1,9}")
                ? workload.spec().children("volumeClaimTemplates")
                : List.<JsonObject>of()) {
            String name = Claims.name(claim, workload, Long.parseLong(ordinal));
            volumes.add(object("name", Metadata.name(claim), "persistentVolumeClaim", object("claimName", name)));
            state.claims().add(claim(claim, name));
        }
        return template.withAt(List.of("metadata", "labels", "statefulset.kubernetes.io/pod-name"), pod.name())
                .withAt(List.of("metadata", "labels", "apps.kubernetes.io/pod-index"), ordinal)
                .withAt(List.of("spec", "hostname"), pod.name())
                .withAt(List.of("spec", "subdomain"), workload.spec().get("serviceName"))
                .withAt(List.of("spec", "volumes"), volumes.isEmpty() ? null : volumes);
    }

    private JsonObject claim(JsonObject template, String name) {
        Map<String, String> labels = Metadata.labels(template);
        labels.putAll(workload.spec().pairs("selector", "matchLabels"));
        JsonObject spec = template.child("spec")
                .with("storageClassName", template.child("spec").getOrDefault("storageClassName", Claims.LOCAL))
                .with("volumeName", sources.text(Metadata.name(template)));
        JsonObject claim = Metadata.with(
                Kind.PERSISTENT_VOLUME_CLAIM.newObject(workload.key().namespace(), name), "labels", labels);
        return ObjectRules.withDefaults(
                Kind.PERSISTENT_VOLUME_CLAIM,
                Annotations.with(claim, Annotations.WORKLOAD, NativeNames.workload(workload.key()))
                        .with("spec", spec));
    }

    private JsonObject statefulStatus() {
        String update = history.name(pods.hash());
        String earlier = workload.object().text("status", "currentRevision");
        String current = earlier.isEmpty() || pods.isComplete() ? update : earlier;
        return object(
                "replicas", pods.all().size(),
                "readyReplicas", DerivedState.count(pods.ready()),
                "availableReplicas", pods.ready(),
                "updatedReplicas", DerivedState.count(pods.updated()),
                "currentReplicas",
                        DerivedState.count(pods.count(
                                pod -> history.name(pods.templateOf(pod)).equals(current))),
                "currentRevision", current,
                "updateRevision", update,
                "collisionCount", 0);
    }

    private JsonObject daemonStatus() {
        return object(
                "desiredNumberScheduled", pods.desired(),
                "currentNumberScheduled", pods.count(pod -> !pod.node().isEmpty()),
                "updatedNumberScheduled", DerivedState.count(pods.updated()),
                "numberMisscheduled", 0,
                "numberReady", pods.ready(),
                "numberAvailable", DerivedState.count(pods.ready()),
                "numberUnavailable", DerivedState.count(Math.max(0, pods.desired() - pods.ready())));
    }
}
