package network.mycelium.identity;

import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/// Runs the validators' votes on the statements that the charter leaves to them, in one order for all. A consensus
/// engine registers this service. Without one, each validator's administrator signs manually. Thread-safe.
@ConsumerType
public interface QuorumEngine {
    /// Puts a statement to the vote, in the name of this node, which need not be a validator.
    ///
    /// @param document see [Quorum#draft]
    /// @throws IdentityException if that cannot be done now
    void propose(byte[] document) throws IdentityException;

    /// Says yes or no to a statement in the name of this node, which is a validator. The last word counts.
    ///
    /// @param document SHA-256 of the statement: 64 hexadecimal digits
    /// @throws IdentityException if that cannot be done now
    void vote(String document, boolean yes) throws IdentityException;

    /// The progress of the vote on a statement, for people. It must not block.
    ///
    /// @param document SHA-256 of the statement: 64 hexadecimal digits
    /// @return empty if it is not being voted on
    default Optional<String> progress(String document) {
        return Optional.empty();
    }

    /// Whether the validators refused a statement. It must not block.
    ///
    /// @param document SHA-256 of the statement: 64 hexadecimal digits
    default boolean isRefused(String document) {
        return false;
    }
}
