package network.mycelium.federation.provider.stream;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import network.mycelium.wire.Delimited;

/// A stream to another network. The bridges limit its bandwidth, and reset it when the agreement no longer allows it.
///
/// One thread may read while another writes. The methods behave like those of [network.mycelium.libp2p.Stream].
public interface BridgeStream extends AutoCloseable {
    int read(byte[] buffer, int offset, int length) throws IOException;

    void write(byte[] buffer, int offset, int length) throws IOException;

    void closeWrite() throws IOException;

    @Override
    void close();

    void reset();

    /// Limits each read and write. Zero, the default, means no limit.
    void timeout(Duration limit);

    /// Writes a message after its length.
    default void send(byte[] message) throws IOException {
        byte[] frame = Delimited.frame(message);
        write(frame, 0, frame.length);
    }

    /// Reads what [#send] wrote.
    default byte[] receive(int limit) throws IOException {
        return Delimited.read(input(), limit);
    }

    /// The reading half, without a buffer.
    default InputStream input() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return BridgeStream.this.read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return length == 0 ? 0 : BridgeStream.this.read(buffer, offset, length);
            }
        };
    }
}
