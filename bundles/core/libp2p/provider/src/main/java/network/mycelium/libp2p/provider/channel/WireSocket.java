package network.mycelium.libp2p.provider.channel;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketImpl;

/// A wire as the JDK's TLS wants to have it. It knows no addresses, for peers have no names that TLS could look up.
final class WireSocket extends Socket {
    private final RawWire wire;
    private volatile boolean closed;

    WireSocket(RawWire wire) throws IOException {
        super((SocketImpl) null);
        this.wire = wire;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public boolean isBound() {
        return true;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    // What TLS asks of a socket when it ends; by default each would open one of the system.

    @Override
    public int getSoTimeout() {
        return 0;
    }

    @Override
    public void setSoTimeout(int millis) {
        // The wire has deadlines of its own.
    }

    @Override
    public int getSoLinger() {
        return -1;
    }

    @Override
    public void shutdownInput() {
        // Both ways end together, by close.
    }

    @Override
    public void shutdownOutput() {
        // As above.
    }

    @Override
    public InetAddress getInetAddress() {
        return null;
    }

    @Override
    public int getPort() {
        return 0;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return wire.read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return length == 0 ? 0 : wire.read(buffer, offset, length);
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                wire.write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] buffer, int offset, int length) throws IOException {
                wire.write(buffer, offset, length);
            }
        };
    }

    @Override
    public void close() throws IOException {
        closed = true;
        wire.close();
    }

    @Override
    public String toString() {
        return wire.remote().toString();
    }
}
