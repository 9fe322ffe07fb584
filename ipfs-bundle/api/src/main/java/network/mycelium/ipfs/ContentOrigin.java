package network.mycelium.ipfs;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ConsumerType;

/// Supplies the content under some roots from outside the network. A thread-safe whiteboard service.
///
/// The node asks its members first. It asks an origin only for a root that it offers, and for blocks that the node has
/// seen linked below that root. So an origin learns no other CID. The node verifies each block.
///
/// @since 1.5
@ConsumerType
public interface ContentOrigin {
    /// Whether this is one of its roots now. It is called for each block that is read, so it must be fast.
    boolean offers(Cid root);

    /// Starts to read under a root.
    ///
    /// @param timeout for each response
    Transfer open(Cid root, Duration timeout) throws IOException;

    /// Requests and their responses, in the same order. For one thread.
    interface Transfer extends AutoCloseable {
        /// Does not wait for the responses. At most 32 requests are open.
        void request(List<Cid> blocks) throws IOException;

        /// Waits for the response to the oldest open request.
        ///
        /// @return empty if the origin does not have the block
        Optional<byte[]> next() throws IOException;

        @Override
        void close();
    }
}
