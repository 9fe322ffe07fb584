package network.mycelium.containers.federation;

import java.io.IOException;
import java.time.Duration;
import org.osgi.annotation.versioning.ConsumerType;

/// A connection between a client and a service in different networks. For UDP, each datagram follows its length as
/// two bytes, big-endian.
///
/// One thread may read while another writes. Both block. [#close] and [#reset] may come from any thread.
@ConsumerType
public interface ServiceConnection extends AutoCloseable {
    /// Waits for at least one byte.
    ///
    /// @return -1 after the other side closed its half
    int read(byte[] buffer, int offset, int length) throws IOException;

    /// Waits until all bytes are taken.
    void write(byte[] buffer, int offset, int length) throws IOException;

    /// Signals the end of output. The connection stays readable.
    void closeWrite() throws IOException;

    /// Closes both directions. What was written still arrives.
    @Override
    void close();

    /// Aborts the connection. The other side sees an error.
    void reset();

    /// Limits each later read and write, which then throws [java.net.SocketTimeoutException]. Zero means no limit.
    void timeout(Duration limit);
}
