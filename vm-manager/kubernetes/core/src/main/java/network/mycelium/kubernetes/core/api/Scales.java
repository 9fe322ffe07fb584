package network.mycelium.kubernetes.core.api;

import java.util.List;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.StatusException;

/// The subresource `scale` of a workload.
public final class Scales {
    private Scales() {}

    public static JsonObject of(JsonObject workload) {
        JsonObject metadata = JsonObject.EMPTY;
        for (String field : List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp")) {
            metadata = metadata.with(field, workload.at("metadata", field));
        }
        long replicas = workload.number("spec", "replicas");
        return JsonObject.object(
                "apiVersion",
                "autoscaling/v1",
                "kind",
                "Scale",
                "metadata",
                metadata,
                "spec",
                JsonObject.object("replicas", replicas == 0 ? null : replicas),
                "status",
                JsonObject.object(
                        "replicas", workload.number("status", "replicas"),
                        "selector",
                                LabelSelector.of(workload.child("spec", "selector"))
                                        .toString()));
    }

    /// The workload with the replicas and the preconditions of a `Scale`.
    static JsonObject applied(JsonObject workload, JsonObject scale) {
        Object given = scale.at("spec", "replicas");
        long replicas = scale.number("spec", "replicas");
        if (given != null && !(given instanceof Long) || replicas > Integer.MAX_VALUE) {
            throw StatusException.badRequest(
                    "Scale in version \"v1\" cannot be handled as a Scale: spec.replicas is not an int32");
        }
        if (replicas < 0) {
            throw StatusException.invalid(
                    "autoscaling",
                    "Scale",
                    Metadata.name(workload),
                    List.of(FieldError.invalid("spec.replicas", replicas, "must be greater than or equal to 0")));
        }
        JsonObject result = workload.withAt(List.of("spec", "replicas"), replicas);
        for (String field : List.of("name", "namespace", "uid", "resourceVersion")) {
            if (scale.has("metadata", field)) {
                result = Metadata.with(result, field, scale.at("metadata", field));
            }
        }
        return result;
    }
}
