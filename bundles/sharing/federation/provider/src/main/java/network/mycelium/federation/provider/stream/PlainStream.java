package network.mycelium.federation.provider.stream;

import java.io.IOException;
import java.time.Duration;
import network.mycelium.libp2p.Stream;

/// A libp2p stream without further checks, such as that from a member to its bridge.
public record PlainStream(Stream stream) implements BridgeStream {
    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return stream.read(buffer, offset, length);
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
        stream.write(buffer, offset, length);
    }

    @Override
    public void closeWrite() throws IOException {
        stream.closeWrite();
    }

    @Override
    public void close() {
        stream.close();
    }

    @Override
    public void reset() {
        stream.reset();
    }

    @Override
    public void timeout(Duration limit) {
        stream.timeout(limit);
    }
}
