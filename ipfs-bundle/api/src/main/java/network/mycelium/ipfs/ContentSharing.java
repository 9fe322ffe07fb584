package network.mycelium.ipfs;

import java.util.Optional;
import java.util.function.BiPredicate;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ProviderType;

/// Exchanges selected content with peers outside the network. A thread-safe service.
///
/// It never serves a block under a root that a statement of the kind [#NO_EXPORT] marks. While the blocks under such a
/// root cannot be listed, it serves nothing.
///
/// @since 1.5
@ProviderType
public interface ContentSharing {
    /// The kind of the statements whose key is the CID of content that must stay in the network.
    String NO_EXPORT = "no-export";

    /// Creates an empty set. The caller closes it.
    ExportSet exportSet();

    /// Starts Bitswap on a separate host, over this node's block store. The caller closes it.
    ///
    /// @param routing finds providers among the peers of that host
    /// @param visible whether a peer may have a block; must not block. Other blocks are reported as absent
    /// @param bytesPerSecond limits the upload to all peers together; 0 for no limit
    ExternalExchange exchange(Host host, ContentRouting routing, BiPredicate<PeerId, Cid> visible, long bytesPerSecond);

    /// Lets the network's guests download some blocks from this node, until the result is closed. Guests get no others.
    ///
    /// @param visible whether a guest may have a block; must not block
    /// @since 1.7
    default AutoCloseable showToGuests(BiPredicate<PeerId, Cid> visible) {
        throw new UnsupportedOperationException("This provider sends guests no content.");
    }

    /// The network's newest record of an IPNS name, as this node stores it. It may have expired.
    Optional<NameRecord> nameRecord(PeerId name);

    /// Reads an IPNS record, and checks its signature. It may have expired.
    ///
    /// @throws IllegalArgumentException if it is malformed, or not signed by the key of the name
    NameRecord verify(PeerId name, byte[] record);
}
