package network.mycelium.libp2p.provider.tcp;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.channel.RawWire;

/// A TCP socket with a small buffer for small reads; large reads go past it.
public final class SocketWire implements RawWire {
    private static final int SMALL = 256;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final Multiaddr remote;
    private final BusyWait wait = new BusyWait();
    private final byte[] small = new byte[SMALL];
    private int position;
    private int end;

    /// @param socket connected; it belongs to the wire from now on, unless this fails
    public SocketWire(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
        this.remote = Multiaddr.tcp((InetSocketAddress) socket.getRemoteSocketAddress());
    }

    @Override
    public Multiaddr local() {
        return Multiaddr.tcp((InetSocketAddress) socket.getLocalSocketAddress());
    }

    @Override
    public Multiaddr remote() {
        return remote;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (position == end) {
            if (length >= SMALL) {
                return wait.read(in, buffer, offset, length);
            }
            int n = wait.read(in, small, 0, SMALL);
            if (n < 0) {
                return -1;
            }
            position = 0;
            end = n;
        }
        int n = Math.min(length, end - position);
        System.arraycopy(small, position, buffer, offset, n);
        position += n;
        return n;
    }

    @Override
    public boolean readable() throws IOException {
        return position < end || in.available() > 0;
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
        out.write(buffer, offset, length);
    }

    @Override
    public void reset() throws IOException {
        try (socket) {
            socket.setSoLinger(true, 0);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
