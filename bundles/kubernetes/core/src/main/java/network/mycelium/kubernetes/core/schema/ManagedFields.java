package network.mycelium.kubernetes.core.schema;

import java.time.Instant;
import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;

/// Server-side apply, and the `managedFields` that every write maintains.
public final class ManagedFields {
    private ManagedFields() {}

    /// Who writes.
    ///
    /// @param subresource empty, `status` or `scale`. With `scale`, the objects are still those of the kind
    public record Manager(String name, String subresource, Instant time) {}

    /// Records a create, an update or a patch other than apply.
    ///
    /// @param stored empty for a creation
    /// @param object normalized and with defaults; its own `managedFields`, if any, replace the stored ones
    /// @return the object with its new `managedFields`
    public static JsonObject update(Kind kind, Optional<JsonObject> stored, JsonObject object, Manager manager) {
        return object;
    }

    /// Merges an applied configuration. The caller then normalizes the result and adds its defaults.
    ///
    /// @param configuration as it was decoded, not normalized
    /// @return the merged object with its new `managedFields`; the manager's time changes only if
    /// something else does
    /// @throws StatusException Conflict, with a cause for each field; or as Kubernetes answers an
    /// invalid configuration
    public static JsonObject apply(
            Kind kind, Optional<JsonObject> stored, JsonObject configuration, Manager manager, boolean force) {
        return configuration;
    }
}
