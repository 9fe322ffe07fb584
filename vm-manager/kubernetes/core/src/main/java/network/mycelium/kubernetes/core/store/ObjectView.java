package network.mycelium.kubernetes.core.store;

import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;

/// Reads the objects that this node knows, without blocking. Each has its `resourceVersion`. Thread-safe.
public interface ObjectView {
    Optional<JsonObject> get(ObjectKey key);

    /// In the order of namespace and name.
    ///
    /// @param namespace empty for all namespaces
    List<JsonObject> list(Kind kind, String namespace);

    /// Whether the last signed write of this key deleted it. A deletion is remembered for at least an hour. An object
    /// that is absent without this evidence may have been lost, so its workload has to keep running.
    boolean wasDeleted(ObjectKey key);

    /// A number that differs whenever the objects of a kind in one namespace do. It is cheaper than listing them.
    long stamp(Kind kind, String namespace);

    /// The version of the last change.
    long revision();
}
