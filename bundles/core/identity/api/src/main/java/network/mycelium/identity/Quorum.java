package network.mycelium.identity;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// Gives a consensus engine the exact bytes of the statements that the charter leaves to the validators, because all
/// validators must sign the same document. Other callers use [Statements]. This service exists while the node belongs
/// to a network. Thread-safe.
@ProviderType
public interface Quorum {
    /// The time of one set of validators.
    ///
    /// @param charter hash of the charter that named them: 64 hexadecimal digits
    /// @param validators in the order of the charter
    /// @param follows whether they continue from the state of earlier validators
    record Epoch(String charter, List<PeerId> validators, boolean follows) {}

    /// All that there were, the latest last.
    List<Epoch> epochs();

    /// The latest, if there are validators now.
    Optional<Epoch> present();

    /// A statement that lacks signatures.
    ///
    /// @param signers operators and validators who signed it
    record Waiting(byte[] document, List<PeerId> signers) {}

    /// What waits for the validators' signatures.
    List<Waiting> waiting();

    /// A statement as it would be said now, without a signature.
    ///
    /// @throws IdentityException INVALID if it cannot be said
    byte[] draft(String kind, String key, byte[] body, Duration life) throws IdentityException;

    /// The same statement under the present charter, for a proposal that was made under an earlier one. Every node
    /// derives the same bytes.
    ///
    /// @return empty if it is of the present charter, was overtaken, or is no longer for the validators to decide
    /// @throws IdentityException INVALID if it is no statement
    default Optional<byte[]> reissued(byte[] document) throws IdentityException {
        return Optional.empty();
    }

    /// Why this node should not sign a document now; empty if it may.
    ///
    /// @throws IdentityException INVALID if it is no statement
    List<String> objections(byte[] document) throws IdentityException;

    /// Signs what the validators decided.
    ///
    /// @throws IdentityException DENIED if this node is no validator, STATE if it objects
    Statement sign(byte[] document) throws IdentityException;
}
