package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;

/// Derives the status, the ReplicaSets and the Pods of a Deployment.
final class DeploymentState {
    private static final String PROGRESSING = "Progressing";
    private static final String COMPLETE = "NewReplicaSetAvailable";
    private static final String TIMED_OUT = "ProgressDeadlineExceeded";
    private static final String UPDATED = "lastUpdateTime";
    private static final long USUAL_DEADLINE = 600;

    private final DerivedState state;
    private final Workload workload;
    private final Observation seen;
    private final ReplicaPods pods;
    private final TemplateHistory history;
    /// As it is stored, which differs from the workload for a native deployment.
    private final JsonObject stored;

    DeploymentState(DerivedState state, Workload workload, Observation seen) {
        this.state = state;
        this.workload = workload;
        this.seen = seen;
        this.pods = new ReplicaPods(workload, seen);
        this.history = new TemplateHistory(state, workload, pods);
        this.stored = state.stored(
                Kind.DEPLOYMENT, workload.key().namespace(), workload.key().name());
    }

    void derive() {
        history.entries().forEach((hash, entry) -> state.put(replicaSet(hash, entry)));
        String mark = Annotations.isDerived(workload.object()) ? Annotations.NATIVE : Annotations.CONTROLLER;
        for (PodState pod : pods.all()) {
            String hash = pods.templateOf(pod);
            PodObjects.derive(
                    state, pod, history.entries().getOrDefault(hash, workload.object()), history.template(hash), mark);
        }
        long revision = history.entries().values().stream()
                .mapToLong(TemplateHistory::number)
                .max()
                .orElse(1);
        JsonObject status = status();
        state.edit(
                workload.object(),
                current -> Annotations.with(current, TemplateHistory.REVISION, Long.toString(revision))
                        .with("status", status));
        if (seen.isRolledBack()) {
            state.event(workload.object(), "Warning", "RolledBack", rollback());
        }
    }

    private String rollback() {
        return "The nodes returned to the previous template, because the new pods failed. " + seen.problems();
    }

    private JsonObject replicaSet(String hash, JsonObject entry) {
        boolean isNew = hash.equals(pods.hash());
        Predicate<PodState> own = pod -> pods.templateOf(pod).equals(hash);
        long replicas = pods.count(own);
        // Helm waits for these alone, so they omit the pods that are about to be replaced.
        long ready = pods.count(own.and(PodState::ready).and(pod -> !isNew || pods.isUpdated(pod)));
        JsonObject status = object(
                "observedGeneration", 1,
                "replicas", replicas,
                "fullyLabeledReplicas", DerivedState.count(replicas),
                "readyReplicas", DerivedState.count(ready),
                "availableReplicas", DerivedState.count(ready));
        return entry.withAt(List.of("spec", "replicas"), isNew ? pods.desired() : replicas)
                .with("status", status);
    }

    private JsonObject status() {
        JsonObject status = object(
                "observedGeneration", Metadata.generation(workload.object()),
                "replicas", DerivedState.count(pods.all().size()),
                "updatedReplicas", DerivedState.count(pods.updated()),
                "readyReplicas", DerivedState.count(pods.ready()),
                "availableReplicas", DerivedState.count(pods.ready()),
                "unavailableReplicas", DerivedState.count(Math.max(0, pods.desired() - pods.ready())));
        var conditions = new Conditions(stored, state.now);
        boolean isAvailable = pods.ready() >= pods.desired() - maxUnavailable();
        conditions.add(
                "Available",
                isAvailable,
                isAvailable ? "MinimumReplicasAvailable" : "MinimumReplicasUnavailable",
                "Deployment %s minimum availability.".formatted(isAvailable ? "has" : "does not have"));
        addProgress(conditions, status);
        return status.with(
                "conditions",
                conditions.obstacle(seen.obstacle(), "ReplicaFailure").list());
    }

    private long maxUnavailable() {
        Object amount = workload.spec().at("strategy", "rollingUpdate", "maxUnavailable");
        if (amount instanceof String text && text.matches("\\d{1,3}%")) {
            return pods.desired() * Long.parseLong(text.replace("%", "")) / 100;
        }
        return amount instanceof Long number ? number : 0;
    }

    private void addProgress(Conditions conditions, JsonObject status) {
        JsonObject earlier = conditions.earlier(PROGRESSING);
        JsonObject before = stored.child("status");
        boolean isSameGeneration = before.number("observedGeneration") == status.number("observedGeneration");
        boolean hasProgressed = !isSameGeneration
                || !earlier.has(UPDATED)
                || Stream.of("updatedReplicas", "readyReplicas")
                        .anyMatch(field -> status.number(field) > before.number(field));
        Instant since = hasProgressed ? state.now : Instant.parse(earlier.text(UPDATED));
        long deadline = Workload.number(workload.spec(), "progressDeadlineSeconds", USUAL_DEADLINE);
        String name = "ReplicaSet \"%s\" ".formatted(history.name(pods.hash()));
        if (workload.spec().isTrue("paused")) {
            conditions
                    .add(PROGRESSING, false, "DeploymentPaused", "Deployment is paused")
                    .with("status", "Unknown");
            conditions.with("lastTransitionTime", since);
        } else if (seen.isRolledBack()) {
            conditions.add(PROGRESSING, false, TIMED_OUT, rollback());
        } else if (pods.isComplete()
                || isSameGeneration
                        && earlier.text("reason").equals(COMPLETE)
                        && pods.updated() == pods.all().size()) {
            conditions.add(PROGRESSING, true, COMPLETE, name + "has successfully progressed.");
        } else if (since.plusSeconds(deadline).isBefore(state.now)) {
            conditions.add(PROGRESSING, false, TIMED_OUT, name + "has timed out progressing.");
        } else {
            conditions.add(PROGRESSING, true, "ReplicaSetUpdated", name + "is progressing.");
        }
        conditions.with(UPDATED, since);
    }
}
