package network.mycelium.ipfs;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ProviderType;

/// Who else has what is pinned here: a service that is there while this node belongs to a network. Safe from any
/// thread.
@ProviderType
public interface ContentCopies {
    /// Waits until another member that lives has all of a pin, as before this node ends.
    ///
    /// @throws IOException if none has it in time, or nobody else is there
    void await(Cid root, Duration patience) throws IOException;

    /// Where something is that members want to be kept, as far as this node has heard. Answers at once.
    Whereabouts find(Cid root);

    /// @param bytes of all its blocks; 0 if nobody wants it to be kept
    /// @param holders living members that have all of it
    record Whereabouts(long bytes, List<PeerId> holders) {
        public Whereabouts {
            holders = List.copyOf(holders);
        }
    }
}
