package network.mycelium.kubernetes.core.api;

import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;

/// Decides which of the valid objects the network can run. It is also asked during a dry run, so it has no side
/// effects. Thread-safe.
public interface WritePolicy {
    /// Accepts everything.
    WritePolicy NONE = (write, view) -> write.object();

    /// A user's create, update, patch or scale, after defaults and validation. Writes of `status` are not reviewed.
    ///
    /// @param stored empty for a creation
    /// @param tenant whether the caller's token is limited to namespaces
    /// @param warnings receives the texts of `Warning` headers
    record Write(
            ObjectKey key, Optional<JsonObject> stored, JsonObject object, boolean tenant, Consumer<String> warnings) {}

    /// @return the object to store, to which it may add fields such as a cluster IP or a finalizer
    /// @throws StatusException Invalid for a refused field; Forbidden for a quota or a read-only object
    JsonObject admit(Write write, ObjectView view);

    /// Reviews a user's deletion.
    ///
    /// @throws StatusException Forbidden for a read-only object
    default void admitDeletion(JsonObject stored, ObjectView view) {}
}
