package network.mycelium.ipfs;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ProviderType;

/// The blocks under a set of roots, of at most 2,000,000 blocks in all. It is in memory and pins nothing. Thread-safe.
///
/// @since 1.5
@ProviderType
public interface ExportSet extends AutoCloseable {
    /// Lists the blocks under a root. It fetches those with links from members. For a root of this set, it only
    /// repeats the check for content that must not be exported.
    ///
    /// @throws IOException if a block is unavailable, the set would exceed its limit, or the content shares a block
    ///     with content marked [ContentSharing#NO_EXPORT]. The root is not in the set then
    void add(Cid root) throws IOException;

    /// Removes a root. Its blocks stay in the set only if they are under another root.
    void remove(Cid root);

    /// A copy of the roots.
    Set<Cid> roots();

    /// Whether a block with this multihash is under a root, and may be exported. Never blocks.
    boolean contains(Cid block);

    /// Reads a block from this node or from a member, and never from a [ContentOrigin].
    ///
    /// @return empty unless this set [contains][#contains] it
    /// @throws IOException if no member sends it
    Optional<byte[]> read(Cid block) throws IOException;

    @Override
    void close();
}
