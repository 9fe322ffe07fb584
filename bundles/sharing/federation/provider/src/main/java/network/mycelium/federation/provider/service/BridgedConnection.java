package network.mycelium.federation.provider.service;

import java.io.IOException;
import java.time.Duration;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.federation.provider.stream.BridgeStream;

/// A stream between networks, as the service proxy takes it.
record BridgedConnection(BridgeStream stream) implements ServiceConnection {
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
