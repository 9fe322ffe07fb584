package network.mycelium.libp2p;

import java.io.Closeable;
import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/// An ordered, reliable, unencrypted connection that a [Transport] supplies. The host adds encryption and multiplexing.
///
/// One thread reads while another writes. Calls block without a timeout; the host closes the stream to end them.
///
/// @since 1.5
@ConsumerType
public interface ByteStream extends Closeable {
    /// The address of this end, without a peer id at its end.
    Multiaddr local();

    /// The address of the other end. Gates see it, and the limits per address count by its IP address.
    ///
    /// A relayed stream has the form `RELAY_ADDRESS/p2p/RELAY/p2p-circuit/p2p/PEER`. The limits
    /// then count by `PEER`,
    /// and the handshake fails unless the other end is that peer.
    Multiaddr remote();

    /// Waits for at least one byte.
    ///
    /// @return the number of bytes read, or -1 at the end
    int read(byte[] buffer, int offset, int length) throws IOException;

    /// Whether a read would return at once. This is a hint that saves packets and copies; false is always safe.
    default boolean readable() throws IOException {
        return false;
    }

    /// Sends all bytes without waiting for more.
    void write(byte[] buffer, int offset, int length) throws IOException;

    /// Closes both directions and ends blocked calls. Any thread may call it, also repeatedly. It must not wait for the
    /// peer.
    @Override
    void close() throws IOException;
}
