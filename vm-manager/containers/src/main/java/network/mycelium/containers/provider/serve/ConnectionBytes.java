package network.mycelium.containers.provider.serve;

import java.io.IOException;
import java.time.Duration;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.containers.network.ByteStream;

/// A connection with another network, as the proxy takes it.
record ConnectionBytes(ServiceConnection connection) implements ByteStream {
    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return connection.read(buffer, offset, length);
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
        connection.write(buffer, offset, length);
    }

    @Override
    public void closeWrite() throws IOException {
        connection.closeWrite();
    }

    @Override
    public void close() {
        connection.close();
    }

    @Override
    public void reset() {
        connection.reset();
    }

    @Override
    public void timeout(Duration limit) {
        connection.timeout(limit);
    }
}
