package network.mycelium.containers.network;

import java.io.IOException;
import java.time.Duration;

/// An ordered stream of bytes in both directions to another node.
///
/// Threading: one thread may read while another writes; calls block, and a full window blocks the writer. That is what
/// bounds the memory of a connection.
public interface ByteStream extends AutoCloseable {
    /// Waits for at least one byte.
    ///
    /// @return -1 after the other side closed its half
    int read(byte[] buffer, int offset, int length) throws IOException;

    /// Waits until all bytes are taken.
    void write(byte[] buffer, int offset, int length) throws IOException;

    /// Signals the end of output to the peer. The stream stays readable.
    void closeWrite() throws IOException;

    /// Closes both directions; what was written still arrives.
    @Override
    void close();

    /// Gives up at once; the other side sees an error.
    void reset();

    /// How long each read or write may wait from now on, or a [java.net.SocketTimeoutException]; zero for ever.
    void timeout(Duration limit) throws IOException;
}
