package network.mycelium.kubernetes.core.store;

import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;

/// The objects of the network. It stores what it is given: `ObjectApi` applies the rules for users, and
/// [ControllerWrites] those for controllers. Thread-safe.
///
/// A write blocks until the view shows it. It throws a [StatusException]: Conflict if the version differs,
/// ServiceUnavailable without a majority, Forbidden if this node is not an operator, and 507 if the store is full.
public interface ObjectStore extends ObjectView {
    /// Waits until the view has every write that was acknowledged before this call, on any node.
    ///
    /// @throws StatusException ServiceUnavailable without a majority
    void sync();

    /// @param version the `resourceVersion` that it replaces; 0 to create it
    /// @return the object with its new `resourceVersion`
    JsonObject put(JsonObject object, long version);

    /// @param version the `resourceVersion` that it deletes
    void remove(ObjectKey key, long version);

    /// Checks that the view has all objects of a kind. Only operator nodes can decrypt Secrets.
    ///
    /// @throws StatusException Forbidden or ServiceUnavailable
    default void requireComplete(Kind kind) {}

    /// Whether this node is an operator, so that its writes count.
    boolean isWritable();

    /// Reports each later change in order, after the view shows it. The listener must not block or write.
    ///
    /// @return running it removes the listener
    Runnable listen(Consumer<ObjectChange> listener);
}
