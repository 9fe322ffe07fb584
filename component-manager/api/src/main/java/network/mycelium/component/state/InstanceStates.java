package network.mycelium.component.state;

import java.io.IOException;
import java.util.List;
import network.mycelium.component.Director.RefusedException;
import org.osgi.annotation.versioning.ProviderType;

/// Records which node has the current data of each stateful instance. Every node stores these records, so they outlive
/// the owner. A service while the node belongs to a network. Thread-safe.
///
/// A `key` is `COMPONENT/INSTANCE`. A change is on this node's disk when its method returns. A method that needs
/// ownership throws [StateUnavailableException] without it.
@ProviderType
public interface InstanceStates {
    /// What a copy is to its instance.
    enum Role {
        /// The instance runs from it.
        CURRENT,
        /// It follows the current copy, and can take over.
        STANDBY,
        /// Another node has newer data.
        STALE,
        /// It was set aside.
        RETAINED,
        /// A working copy of data that the network stores elsewhere.
        CACHE
    }

    /// A copy, as its node last reported it.
    ///
    /// @param peer the node's peer id
    /// @param node its name
    /// @param reachable whether the node is a member and responds
    record Located(String peer, String node, boolean reachable, StateCopy copy, Role role) {}

    /// The copies on all nodes, also on unreachable and revoked ones, ordered by instance, name and node.
    List<Located> copies();

    /// The bindings of an instance, ordered by replica. They remain when it is scaled down or withdrawn.
    List<StateBinding> bindings(String key);

    /// Checks that this node may start the instance from its disk. Call [#commit] before the first write.
    StateBinding acquire(String key) throws IOException;

    /// Records that the data exists on this node. From then on the instance runs nowhere else without it.
    void commit(String key) throws IOException;

    /// Records which nodes have a durable, current copy. For the owner.
    void standbys(String key, List<String> peers) throws IOException;

    /// Makes this node the owner after a failover. For a standby, the target or the owner, while it holds the fence.
    ///
    /// @param token the fencing token; of two nodes that take over, the one with the greater token is the owner
    void takeOver(String key, long token) throws IOException;

    /// Starts a move, which places the instance on the target too. For the owner.
    ///
    /// @param target a peer id; empty cancels the move
    void move(String key, String target) throws IOException;

    /// Makes the target the owner. For the owner, after it stopped writing and the target has all data on its disk.
    void handOver(String key) throws IOException;

    /// Records that an operator removed the current copy, so that the next start creates the data. For the owner.
    void discard(String key) throws IOException;

    /// Signs an operator's decision that a replica continues on a node. No copy is deleted.
    ///
    /// @param empty whether it starts without data; otherwise it starts from that node's copy
    /// @throws RefusedException if the instance is not directed, or the node cannot take the replica
    void choose(String key, int replica, String peer, boolean empty) throws RefusedException;

    /// Records an operator's decision about data that no directive can carry. No copy is deleted.
    ///
    /// @param key that of an instance that is not directed, or the name of [SharedData], whose replica is 0. Then
    ///     [#bindings] takes that name too. The binding of a shared volume follows the instances that mount it
    /// @param empty whether the data starts empty; otherwise it is that node's copy
    /// @since 1.4
    default void assign(String key, int replica, String peer, boolean empty) throws IOException {
        throw new StateUnavailableException("this node records no choice without a directive");
    }

    /// Calls the listener after a binding changed. It must not block.
    ///
    /// @return closing it removes the listener
    AutoCloseable listen(Runnable listener);
}
