package network.mycelium.ipfs.content;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Resolves the NAME of `/ipns/NAME` by one step. [Names] follows chains of names. Implementations are thread-safe.
public interface NameResolver {
    /// Knows no name.
    NameResolver NONE = (name, timeout) -> Optional.empty();

    /// What a name points to.
    ///
    /// @param path `/ipfs/CID/...`, or another `/ipns/NAME/...`
    /// @param ttl how long a client may cache the result
    record Target(String path, Duration ttl) {}

    /// Looks a name up.
    ///
    /// @param name a key in any of its text forms, or a domain; without `/ipns/`
    /// @param timeout zero uses only what this node has
    /// @return empty if the name has no valid record
    /// @throws IOException if the lookup failed, so that a retry may succeed
    Optional<Target> resolve(String name, Duration timeout) throws IOException;

    /// The signed IPNS record of a key, as protobuf, for clients that verify it themselves.
    default Optional<byte[]> record(String name, Duration timeout) throws IOException {
        return Optional.empty();
    }
}
