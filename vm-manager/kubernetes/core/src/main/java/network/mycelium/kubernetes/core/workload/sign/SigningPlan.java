package network.mycelium.kubernetes.core.workload.sign;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.Claims;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.compile.NamespaceCompiler;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Decides the next change that brings a native deployment closer to its compiled object.
///
/// @param deployed the deployment of that name
/// @param stoppedFor how long this node has seen it stopped by `Recreate`
record SigningPlan(CompiledObject compiled, Optional<NativeDeployment> deployed, Duration stoppedFor) {
    private static final String OWNER = CompiledObject.OWNER;
    /// The field of the owner that says that `Recreate` has stopped the old pods.
    static final String STOPPED = "stopped";
    /// For the directive to arrive, and for the replicas to drain.
    private static final long DRAIN_SECONDS = 5;

    private static final int HISTORY = 4;

    sealed interface Step {}

    /// @param why empty if nothing is to be done, or only time has to pass
    record Wait(Optional<Findings.Obstacle> why) implements Step {}

    record Apply(JsonObject document) implements Step {}

    record Patch(JsonObject fields) implements Step {}

    record Delete() implements Step {}

    Step next() {
        Optional<Findings.Obstacle> obstacle = compiled.findings().obstacle();
        if (deployed.isEmpty()) {
            // A job that has ended must not run again, whatever became of its deployment.
            return obstacle.isPresent() || !isService() && workload().isFinished()
                    ? new Wait(obstacle)
                    : new Apply(
                            isService()
                                    ? compiled.document()
                                    : compiled.document().with("replicas", replicas(0, 0)));
        }
        JsonObject signed = deployed.get().signed();
        if (!CompiledObject.ownerOf(signed).equals(Optional.of(compiled.key()))) {
            return waiting("NameConflict", "the native deployment %s has this name".formatted(compiled.instance()));
        }
        if (isService()) {
            return obstacle.isPresent() || compiled.hasProgramOf(signed)
                    ? new Wait(obstacle)
                    : new Apply(compiled.document());
        }
        return compiled.owns(signed) ? update(deployed.get(), obstacle) : new Delete();
    }

    private boolean isService() {
        return compiled.key().kind() == Kind.SERVICE;
    }

    private Workload workload() {
        return Workload.of(compiled.source());
    }

    private static Wait waiting(String reason, String message) {
        return new Wait(Optional.of(new Findings.Obstacle(reason, message)));
    }

    private Step update(NativeDeployment present, Optional<Findings.Obstacle> obstacle) {
        JsonObject signed = present.signed();
        long ready =
                present.distinctReplicas().stream().filter(ReplicaStatus::ready).count();
        JsonObject wanted = compiled.document().with("replicas", replicas(signed.number("replicas"), ready));
        boolean keepsProgram = compiled.hasProgramOf(signed)
                || obstacle.isPresent()
                || workload().spec().isTrue("paused")
                // Any other program would be another run.
                || workload().runsOnce();
        if (!keepsProgram) {
            return stopFirst(present).orElseGet(() -> new Apply(succeeding(wanted, present)));
        }
        JsonObject changes = JsonObject.EMPTY;
        for (String field : CompiledObject.SETTINGS) {
            changes = Objects.equals(wanted.get(field), signed.get(field))
                    ? changes
                    : changes.with(field, wanted.get(field));
        }
        if (changes.isEmpty()) {
            return new Wait(obstacle);
        }
        if (signed.isTrue("stateful")
                && present.isUpdating()
                && !present.isRolledBack()
                && wanted.number("replicas") > 0) {
            // A new directive would end the waves, and restart all remaining replicas at once.
            return waiting(
                    "UpdateInProgress",
                    "the change of %s follows when all pods are updated".formatted(changes.keySet()));
        }
        return patch(changes.with(OWNER, object(STOPPED, false)));
    }

    /// `OrderedReady` adds one replica when all are ready.
    private Object replicas(long present, long ready) {
        if (!(compiled.document().get("replicas") instanceof Long wanted)) {
            return compiled.document().get("replicas");
        }
        if (compiled.findings().isBlockedBy(NamespaceCompiler.QUOTA)) {
            return Math.min(wanted, present);
        }
        boolean isOrdered = workload().kind() == Kind.STATEFUL_SET
                && !workload().spec().text("podManagementPolicy").equals("Parallel");
        return isOrdered ? Math.min(wanted, ready >= present ? present + 1 : present) : wanted;
    }

    private Patch patch(JsonObject changes) {
        return new Patch(changes.with("name", compiled.document().get("name"))
                .with("namespace", compiled.key().namespace()));
    }

    /// The steps of `Recreate` before the new template is signed. Nodes do not report when a container has exited.
    private Optional<Step> stopFirst(NativeDeployment present) {
        JsonObject signed = present.signed();
        if (!workload().spec().text("strategy", "type").equals("Recreate") || hasSameTemplate(signed)) {
            return Optional.empty();
        }
        if (signed.number("replicas") > 0) {
            // The node of a single replica stops it before another one writes to its volume.
            boolean isExclusive = signed.number("replicas") == 1
                    && workload().replicas() == 1
                    && writesToClaim(signed)
                    && writesToClaim(compiled.document());
            return isExclusive
                    ? Optional.empty()
                    : Optional.of(patch(object("replicas", 0, OWNER, object(STOPPED, true))));
        }
        boolean hasExited = !signed.isTrue(OWNER, STOPPED)
                || present.replicas().isEmpty()
                        && stoppedFor.toSeconds() >= DRAIN_SECONDS + signed.number("stopSeconds");
        return hasExited ? Optional.empty() : Optional.of(new Wait(Optional.empty()));
    }

    private static boolean writesToClaim(JsonObject document) {
        return CompiledObject.volumes(document)
                .anyMatch(volume -> !volume.isTrue("readOnly")
                        && Set.of(Claims.LOCAL, Claims.REPLICATED).contains(volume.text("kind")));
    }

    private boolean hasSameTemplate(JsonObject signed) {
        return signed.text(OWNER, "template").equals(compiled.document().text(OWNER, "template"));
    }

    /// The document with the templates of earlier revisions. The same template keeps its images, wherever their tags
    /// have moved.
    private JsonObject succeeding(JsonObject wanted, NativeDeployment present) {
        Map<String, String> history = new HashMap<>();
        for (long revision = present.revision(); revision > present.revision() - HISTORY; revision--) {
            history.put(Long.toString(revision), present.templateOf(revision));
        }
        long standing = present.standing().number("revision");
        history.put(Long.toString(standing), present.standing().text(OWNER, "template"));
        history.values().removeIf(String::isEmpty);
        JsonObject document = wanted.withAt(List.of(OWNER, NativeDeployment.HISTORY), history);
        return Stream.of(present.signed(), present.standing())
                .filter(this::hasSameTemplate)
                .findFirst()
                .map(earlier -> withImagesOf(earlier, document))
                .orElse(document);
    }

    private static JsonObject withImagesOf(JsonObject earlier, JsonObject document) {
        JsonObject result = document.with("image", earlier.get("image"));
        for (String field : List.of("initContainers", "sidecars")) {
            Map<String, String> images = new HashMap<>();
            earlier.children(field).forEach(each -> images.put(each.text("name"), each.text("image")));
            if (document.has(field)) {
                result = result.with(
                        field,
                        document.children(field).stream()
                                .map(each ->
                                        each.with("image", images.getOrDefault(each.text("name"), each.text("image"))))
                                .toList());
            }
        }
        return result;
    }
}
