package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.replication.PinStatus;
import network.mycelium.libp2p.multiformats.Cid;

/// Where the network keeps content, and why there: a service of this bundle while the node is in a network. It answers
/// from what it knows.
public interface Replicas {
    /// One replica, or one that should be there.
    ///
    /// @param node name of the member
    /// @param state `kept`, `fetching` or `unreachable`; of the network, the state of the pin or of a decision
    /// @param why the rule and the facts by which it is there
    record Replica(String node, String state, String why) {}

    /// How it stands with all content that the network keeps.
    ///
    /// @param roots what members want to have replicas
    /// @param missing replicas that are not there yet
    record Overview(long roots, long missing) {}

    /// Nothing if the network keeps no replicas of it.
    List<Replica> of(Cid root);

    Overview overview();

    /// A root that members pin.
    ///
    /// @param owners names of the members that pinned it, also of revoked ones
    /// @param nodes names of the reachable members that store it
    /// @param wanted the replicas that its class asks for
    record Pinned(
            Cid root,
            String storage,
            long bytes,
            List<String> owners,
            List<String> nodes,
            int wanted,
            PinStatus.State state,
            String reason) {}

    /// All pins of the network.
    List<Pinned> pins();

    /// Those of one member, which may be revoked.
    ///
    /// @param member its name or peer id
    List<Pinned> pinsOf(String member);

    Optional<Pinned> pin(Cid root);

    /// Whether a pin lacks replicas only because it is new.
    boolean isBeingReplicated(Pinned pin);

    /// Whether the node has synced the list since its start, so that the states of pins can be trusted.
    boolean isSettled();

    /// Why a root cannot get all replicas of its class in this network; empty if it can.
    Optional<String> shortfall(Cid root);

    /// Removes this member's pin from the network's list.
    ///
    /// @return whether it had one
    boolean unpin(Cid root) throws IOException;

    /// Removes the pins of all members on a root.
    ///
    /// @throws IOException if this node is no operator
    void unpinAll(Cid root) throws IOException;

    /// Removes all pins of a member.
    ///
    /// @throws IOException if this node is no operator, or the member is not revoked
    void unpinRevoked(String member) throws IOException;

    /// Has the network keep a pin of this node. Unlike the others, it waits.
    ///
    /// @param storage its class, such as `critical`
    /// @param confirmed whether to wait until as many nodes have it as the class asks for
    /// @throws IllegalArgumentException if there is no such class
    /// @throws IOException if the replicas are not stored in time; replication continues
    void keep(Cid root, String storage, boolean confirmed, Duration patience) throws IOException;
}
