package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.PodReplicas;
import network.mycelium.kubernetes.core.workload.sign.Signer;

/// Builds Pods and their status.
public final class PodObjects {
    /// Delays the deletion of a derived Pod until its replica has been restarted.
    public static final String RESTART = Annotations.PREFIX + "restart";

    /// The exit code that Kubernetes shows if there is none.
    private static final int UNKNOWN_EXIT = 137;
    /// A pod that waits longer than this gets an Event with the reason.
    private static final Duration USUAL_START = Duration.ofSeconds(10);

    private final DerivedState state;
    private final PodState pod;
    private final JsonObject stored;

    /// @param stored the Pod as it is, or an empty object
    private PodObjects(DerivedState state, PodState pod, JsonObject stored) {
        this.state = state;
        this.pod = pod;
        this.stored = stored;
    }

    /// Adds the Pod of a workload's replica.
    ///
    /// @param template with the labels of this pod
    /// @param mark the value of [Annotations#DERIVED]
    static void derive(DerivedState state, PodState pod, JsonObject owner, JsonObject template, String mark) {
        JsonObject earlier = state.stored(Kind.POD, Metadata.namespace(owner), pod.name());
        String incarnation = Annotations.of(earlier, Annotations.INCARNATION);
        boolean isSame = (incarnation.isEmpty() || incarnation.equals(pod.incarnation()))
                && Metadata.owners(earlier).equals(List.of(Metadata.controllerReference(owner)));
        var builder = new PodObjects(state, pod, isSame ? earlier : JsonObject.EMPTY);
        // Each new Pod has another uid, by which clients notice that the old one is gone.
        String uid = isSame
                ? Metadata.uid(earlier)
                : DerivedState.uid(Metadata.uid(owner) + pod.name() + state.view.revision());
        JsonObject object = Metadata.with(DerivedState.owned(Kind.POD, pod.name(), owner), "uid", uid)
                .with("spec", template.child("spec"));
        object = Metadata.with(object, "labels", template.at("metadata", "labels"));
        object = Metadata.with(
                object,
                "annotations",
                Annotations.restored(template, JsonObject.EMPTY).at("metadata", "annotations"));
        object = Metadata.with(object, "generation", 1);
        object = Metadata.with(
                object, "finalizers", pod.hasEnded() || mark.equals(Annotations.NATIVE) ? null : List.of(RESTART));
        object = Annotations.with(
                Annotations.with(object, Annotations.DERIVED, mark), Annotations.INCARNATION, pod.incarnation());
        object = builder.shown(ObjectRules.withDefaults(Kind.POD, object))
                .withAt(List.of("spec", "nodeName"), pod.node().isEmpty() ? null : state.nodes.nameOf(pod.node()));
        if (state.put(object) && mark.equals(Annotations.CONTROLLER)) {
            builder.report(object);
        }
    }

    /// Updates a Pod that a user wrote. Its `spec` stays the user's, so it gets no `nodeName`.
    static void update(DerivedState state, PodState pod, JsonObject stored) {
        var builder = new PodObjects(state, pod, stored);
        state.edit(stored, builder::shown);
        builder.report(stored);
    }

    private void report(JsonObject object) {
        String created = stored.text("metadata", "creationTimestamp");
        boolean isLate =
                !created.isEmpty() && Instant.parse(created).plus(USUAL_START).isBefore(state.now);
        if (pod.reason().equals(PodState.CRASHING)) {
            state.event(object, "Warning", "BackOff", "Restarting the failed container: " + pod.message());
        } else if (!pod.hasEnded()
                && !pod.message().isEmpty()
                && (isLate || pod.node().isEmpty() && !pod.reason().equals(PodState.CREATING))) {
            state.event(object, "Warning", pod.reason().isEmpty() ? "Unhealthy" : pod.reason(), pod.message());
        }
    }

    private JsonObject shown(JsonObject object) {
        JsonObject spec = object.child("spec");
        String hostAddress = state.nodes.addressOf(pod.node());
        JsonObject status = object(
                "phase",
                pod.phase().text(),
                "observedGeneration",
                stored.isEmpty() ? 1 : Metadata.generation(stored),
                "conditions",
                conditions(),
                "qosClass",
                object.at("status", "qosClass"),
                "startTime",
                pod.node().isEmpty() ? null : stored.child("status").getOrDefault("startTime", state.now),
                "hostIP",
                hostAddress.isEmpty() ? null : hostAddress,
                "podIP",
                pod.address().isEmpty() ? null : pod.address(),
                "podIPs",
                pod.address().isEmpty() ? null : List.of(object("ip", pod.address())),
                "containerStatuses",
                containers(spec, "containers", "containerStatuses"),
                "initContainerStatuses",
                containers(spec, "initContainers", "initContainerStatuses"));
        return Annotations.with(object, PodReplicas.REPLICA, pod.selector()).with("status", status);
    }

    private List<JsonObject> conditions() {
        String unready = pod.phase() == PodState.Phase.SUCCEEDED
                ? "PodCompleted"
                : pod.hasEnded() ? "PodFailed" : "ContainersNotReady";
        var conditions = new Conditions(stored, state.now)
                .add(
                        "PodScheduled",
                        !pod.node().isEmpty(),
                        pod.node().isEmpty() ? pod.reason() : "",
                        pod.node().isEmpty() ? pod.message() : "")
                .add("Initialized", pod.phase() != PodState.Phase.PENDING, "", "")
                .add("ContainersReady", pod.ready(), pod.ready() ? "" : unready, "")
                .add("Ready", pod.ready(), pod.ready() ? "" : unready, pod.message());
        if (pod.reason().equals(Signer.AWAITING_APPROVAL)) {
            conditions.add(Signer.AWAITING_APPROVAL, true, pod.reason(), pod.message());
        }
        return conditions.list();
    }

    /// Nodes report on the main container, and name an init container that holds it up. The others share its state.
    private List<JsonObject> containers(JsonObject spec, String field, String statusField) {
        List<JsonObject> statuses = new ArrayList<>();
        boolean isInit = field.equals("initContainers");
        boolean isPast = pod.phase() != PodState.Phase.PENDING || pod.reason().equals(PodState.INITIALIZING);
        for (JsonObject container : spec.children(field)) {
            String name = container.text("name");
            JsonObject earlier = stored.children("status", statusField).stream()
                    .filter(each -> each.text("name").equals(name))
                    .findFirst()
                    .orElse(JsonObject.EMPTY);
            boolean holdsUp = isInit && pod.message().startsWith("init container %s: ".formatted(name));
            isPast &= !holdsUp;
            boolean isDone = isInit && isPast && !container.has("restartPolicy");
            JsonObject now = isDone ? terminated(earlier, 0, "Completed", "") : state(earlier, holdsUp);
            boolean counts =
                    holdsUp || !isInit && statuses.isEmpty() && !pod.reason().equals(PodState.INITIALIZING);
            // A node that does not respond reports no restarts, and a recreated container counts from zero.
            long restarts = Math.max(counts ? pod.restarts() : 0, earlier.number("restartCount"));
            statuses.add(object(
                    "name",
                    name,
                    "image",
                    container.get("image"),
                    "imageID",
                    "",
                    "ready",
                    isDone || pod.ready(),
                    "started",
                    now.has("running"),
                    "restartCount",
                    restarts,
                    "state",
                    now,
                    "lastState",
                    counts && pod.restarts() > 0 && pod.exitCode().isPresent() && !pod.hasEnded()
                            ? lastState(earlier, pod.exitCode().getAsInt())
                            : JsonObject.EMPTY));
        }
        return statuses.isEmpty() ? null : statuses;
    }

    /// The run before the last restart. Nodes report no times, so these are when the change was first seen.
    private JsonObject lastState(JsonObject earlier, int exitCode) {
        JsonObject known = earlier.number("restartCount") >= pod.restarts() && earlier.has("lastState", "terminated")
                ? object("state", earlier.child("lastState"))
                : earlier;
        return terminated(known, exitCode, exitCode == 0 ? "Completed" : "Error", "");
    }

    private JsonObject state(JsonObject earlier, boolean holdsUp) {
        if (pod.hasEnded()) {
            return terminated(earlier, pod.exitCode().orElse(UNKNOWN_EXIT), pod.reason(), pod.message());
        }
        if (pod.reason().isEmpty() || holdsUp && pod.restarts() == 0) {
            return object(
                    "running",
                    object("startedAt", earlier.child("state", "running").getOrDefault("startedAt", state.now)));
        }
        return object(
                "waiting",
                object("reason", holdsUp ? PodState.CRASHING : pod.reason(), "message", message(pod.message())));
    }

    private JsonObject terminated(JsonObject earlier, int exitCode, String reason, String message) {
        JsonObject before = earlier.child("state", earlier.has("state", "running") ? "running" : "terminated");
        return object(
                "terminated",
                object(
                        "exitCode", exitCode,
                        "reason", reason,
                        "message", message(message),
                        "startedAt", before.getOrDefault("startedAt", state.now),
                        "finishedAt", before.getOrDefault("finishedAt", state.now)));
    }

    private static String message(String text) {
        return text.isEmpty() ? null : Conditions.shortened(text);
    }
}
