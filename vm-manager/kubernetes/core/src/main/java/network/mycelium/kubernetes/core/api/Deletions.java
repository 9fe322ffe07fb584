package network.mycelium.kubernetes.core.api;

import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;

/// Marks an object as deleted. It is removed once no finalizer is left.
final class Deletions {
    static final String ORPHAN = "orphan";
    static final String FOREGROUND = "foregroundDeletion";
    /// These exist in every network.
    static final List<String> SYSTEM_NAMESPACES = List.of("default", "kube-public", "kube-system");

    private static final Set<Kind> WORKLOADS =
            EnumSet.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET, Kind.JOB, Kind.CRON_JOB);

    private Deletions() {}

    static JsonObject marked(ObjectKey key, JsonObject stored, DeleteOptions options, Instant now) {
        require(key, "UID", options.uid(), Metadata.uid(stored));
        require(key, "ResourceVersion", options.resourceVersion(), Long.toString(Metadata.version(stored)));
        if (key.kind() == Kind.NAMESPACE && SYSTEM_NAMESPACES.contains(key.name())) {
            throw StatusException.forbidden(key, "this namespace may not be deleted");
        }
        if (options.propagation() == DeleteOptions.Propagation.ORPHAN && WORKLOADS.contains(key.kind())) {
            throw StatusException.invalid(
                    "meta.k8s.io",
                    "DeleteOptions",
                    "",
                    List.of(FieldError.forbidden(
                            "propagationPolicy",
                            "the pods of a %s cannot outlive it in Mycelium"
                                    .formatted(key.kind().kindName()))));
        }
        if (Metadata.isTerminating(stored)) {
            return stored;
        }
        Set<String> finalizers = new LinkedHashSet<>(Metadata.finalizers(stored));
        switch (options.propagation()) {
            case ORPHAN -> finalizers.add(ORPHAN);
            case FOREGROUND -> finalizers.add(FOREGROUND);
            case BACKGROUND -> {}
        }
        long grace = key.kind() == Kind.POD
                ? options.gracePeriodSeconds().orElse(stored.number("spec", "terminationGracePeriodSeconds"))
                : 0;
        JsonObject object = Metadata.with(stored, "finalizers", List.copyOf(finalizers));
        object = Metadata.with(object, "deletionTimestamp", now.plusSeconds(Math.clamp(grace, 0, Integer.MAX_VALUE)));
        if (key.kind() == Kind.NAMESPACE) {
            return object.withAt(List.of("status", "phase"), "Terminating");
        }
        object = Metadata.with(object, "deletionGracePeriodSeconds", grace);
        return key.kind().hasGeneration()
                ? Metadata.with(object, "generation", Metadata.generation(stored) + 1)
                : object;
    }

    private static void require(ObjectKey key, String field, String expected, String actual) {
        if (!expected.isEmpty() && !expected.equals(actual)) {
            throw StatusException.conflict(
                    key,
                    "the %1$s in the precondition (%2$s) does not match the %1$s in record (%3$s). The object might have been %4$s"
                            .formatted(
                                    field,
                                    expected,
                                    actual,
                                    field.equals("UID") ? "deleted and then recreated" : "modified"));
        }
    }
}
