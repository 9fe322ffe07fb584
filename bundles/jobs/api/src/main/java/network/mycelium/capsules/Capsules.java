package network.mycelium.capsules;

import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ProviderType;

/// Signs, verifies and stores capsules. A stored capsule has all its ancestors stored, and every member can read it.
///
/// Writes are batched: a capsule is readable at once, and durable after [#sync] or a fraction of a second.
/// A thread-safe service, with or without a network.
@ProviderType
public interface Capsules {
    /// Signs a body with this node's key, and stores the capsule. A result is chained to this node's previous one.
    ///
    /// @param parents stored capsules. A job's dependencies and a result's job are added if they are absent
    /// @throws CapsuleException MISSING_ANCESTOR, INVALID or STORAGE
    Capsule sign(CapsuleBody body, List<Cid> parents) throws CapsuleException;

    /// Checks the encoding, the signature, the network, and that the signer is a member now. It stores nothing and
    /// does not look at ancestors. A following [#add] does not repeat the signature check.
    ///
    /// @throws CapsuleException INVALID, OTHER_NETWORK, NOT_A_MEMBER or REVOKED
    Capsule verify(byte[] encoded) throws CapsuleException;

    /// Verifies a capsule, checks it against its parents, and stores it. Adding it again has no effect.
    /// Its ancestors may have signers who are no longer members, because its own signer vouches for their hashes.
    ///
    /// @param sources peers to request missing ancestors from, in order; may be empty
    /// @throws CapsuleException as [#verify]; MISSING_ANCESTOR or STORAGE
    Capsule add(byte[] encoded, List<PeerId> sources) throws CapsuleException;

    /// Returns a stored capsule. Its signer may have been revoked since: see [#standing].
    Optional<Capsule> find(Cid id);

    /// Returns a stored capsule, or else downloads and stores it with its ancestors. Blocks on the network.
    ///
    /// @param sources peers to ask, in order; empty to ask the reachable members
    /// @throws CapsuleException NOT_FOUND, or why the capsule was refused
    Capsule fetch(Cid id, List<PeerId> sources) throws CapsuleException;

    /// Finds the id that a user typed: a CID, its senary form, or the short form `bafyr..k2q` of a stored capsule.
    ///
    /// @throws CapsuleException NOT_FOUND, or INVALID if the text is malformed or matches several capsules
    Cid resolve(String text) throws CapsuleException;

    /// Makes all stored capsules durable. Concurrent callers share one disk sync. Other members then download the
    /// versions that this node has signed, without waiting for their next periodic sync.
    ///
    /// @throws CapsuleException STORAGE
    void sync() throws CapsuleException;

    /// The CID of an action's dag-cbor encoding: its cache key.
    Cid idOf(Action action);

    /// What a signer is to this node's network now.
    enum Standing {
        /// A member with at least standard access, or this node itself.
        MEMBER,
        /// A former member, or a key that its member has replaced.
        REVOKED,
        /// Not a member, or one whose access is too low to run jobs.
        UNKNOWN
    }

    /// The present standing of a signer.
    Standing standing(PeerId signer);

    /// The short form of an id for display, such as `bafyr..x4m2k2qa`.
    static String brief(Cid id) {
        String text = id.toString();
        return text.length() <= 15 ? text : text.substring(0, 5) + ".." + text.substring(text.length() - 8);
    }
}
