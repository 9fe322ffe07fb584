package network.mycelium.kubernetes.provider.manifest;

import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;

/// Whether a workload has reached its specification, by the rules of `kubectl rollout status`.
///
/// @param detail what it waits for, or why it failed
record Readiness(State state, String detail) {
    private static final Readiness READY = new Readiness(State.READY, "");

    enum State {
        WAITING,
        READY,
        FAILED
    }

    static Readiness of(Kind kind, JsonObject object) {
        JsonObject status = object.child("status");
        long replicas = object.number("spec", "replicas");
        return switch (kind) {
            case DEPLOYMENT ->
                object.isTrue("spec", "paused")
                        ? READY
                        : rollout(
                                object,
                                replicas,
                                replicas,
                                status.number("updatedReplicas"),
                                status.number("availableReplicas"),
                                status.number("replicas"));
            case STATEFUL_SET ->
                rollout(
                        object,
                        replicas,
                        toUpdate(object.child("spec", "updateStrategy"), replicas),
                        status.number("updatedReplicas"),
                        status.number("readyReplicas"),
                        status.number("replicas"));
            case DAEMON_SET -> {
                long nodes = status.number("desiredNumberScheduled");
                yield rollout(
                        object,
                        nodes,
                        toUpdate(object.child("spec", "updateStrategy"), nodes),
                        status.number("updatedNumberScheduled"),
                        status.number("numberAvailable"),
                        nodes);
            }
            case JOB -> job(object);
            case POD -> pod(object);
            default -> READY;
        };
    }

    private static long toUpdate(JsonObject strategy, long replicas) {
        return strategy.text("type").equals("OnDelete") ? 0 : replicas - strategy.number("rollingUpdate", "partition");
    }

    private static Readiness rollout(
            JsonObject object, long wanted, long toUpdate, long updated, long ready, long existing) {
        if (object.number("status", "observedGeneration") < Metadata.generation(object)) {
            return waiting("the change has not been processed yet", object);
        }
        Optional<JsonObject> exceeded = conditions(object)
                .filter(condition -> condition.text("reason").equals("ProgressDeadlineExceeded"))
                .findFirst();
        if (exceeded.isPresent()) {
            return new Readiness(State.FAILED, exceeded.get().text("message"));
        }
        if (updated < toUpdate) {
            return waiting("%d of %d replicas are updated".formatted(updated, toUpdate), object);
        }
        if (existing > wanted) {
            return waiting("old replicas are stopping", object);
        }
        return ready < wanted ? waiting("%d of %d replicas are ready".formatted(ready, wanted), object) : READY;
    }

    private static Readiness job(JsonObject job) {
        if (job.isTrue("spec", "suspend") || holding(job, "Complete").isPresent()) {
            return READY;
        }
        return holding(job, "Failed")
                .map(failed -> new Readiness(State.FAILED, failed.text("message")))
                .orElseGet(() -> waiting("it has not completed", job));
    }

    private static Readiness pod(JsonObject pod) {
        String phase = pod.text("status", "phase");
        if (phase.equals("Failed")) {
            return new Readiness(State.FAILED, "a container has exited with an error");
        }
        return phase.equals("Succeeded") || holding(pod, "Ready").isPresent() ? READY : waiting("it is not ready", pod);
    }

    /// Adds the message of a condition that blocks the workload.
    private static Readiness waiting(String detail, JsonObject object) {
        return new Readiness(
                State.WAITING,
                Stream.of("AwaitingApproval", "ReplicaFailure")
                        .flatMap(type -> holding(object, type).stream())
                        .map(condition -> detail + ": " + condition.text("message"))
                        .findFirst()
                        .orElse(detail));
    }

    private static Optional<JsonObject> holding(JsonObject object, String type) {
        return conditions(object)
                .filter(condition -> condition.text("type").equals(type)
                        && condition.text("status").equals("True"))
                .findFirst();
    }

    private static Stream<JsonObject> conditions(JsonObject object) {
        return object.children("status", "conditions").stream();
    }
}
