package network.mycelium.containers.network.pump;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import network.mycelium.containers.network.ServicePort.Protocol;

/// Asks the kernel's connection tracking, by netlink, where a redirected IPv4 client wanted to go.
///
/// Threading: thread-safe. The kernel responds during the request, so no call waits.
public final class Conntrack implements AutoCloseable {
    private static final byte AF_INET = 2;
    private static final short CT_GET = 0x101;
    private static final short NLMSG_ERROR = 2;
    private static final int ENOENT = 2;
    /// A `nlmsghdr` and a `nfgenmsg`.
    private static final int HEADER = 20;
    private static final int REQUEST = HEADER + 52;
    private static final int NESTED = 0x8000;
    private static final int TUPLE_ORIG = 1;
    private static final int TUPLE_REPLY = 2;
    private static final int TUPLE_IP = 1;
    private static final int TUPLE_PROTO = 2;
    private static final int IP_SRC = 1;
    private static final int IP_DST = 2;
    private static final int PROTO_NUM = 1;
    private static final int SRC_PORT = 2;
    private static final int DST_PORT = 3;

    private final Netlink socket;
    private boolean closed;

    public Conntrack() throws IOException {
        socket = Netlink.forRequests();
    }

    /// @param own where the client arrived
    /// @return empty if the kernel tracks no such flow
    public synchronized Optional<InetSocketAddress> destination(
            Protocol protocol, InetSocketAddress own, InetSocketAddress client) throws IOException {
        if (closed) {
            throw new IOException("The proxy has stopped");
        }
        socket.send(request(protocol, own, client));
        ByteBuffer response = ByteBuffer.wrap(socket.receive()).order(ByteOrder.nativeOrder());
        if (response.limit() < HEADER) {
            throw new IOException("Connection tracking did not respond");
        }
        if (response.getShort(4) == NLMSG_ERROR) {
            int error = -response.getInt(16);
            if (error == ENOENT) {
                return Optional.empty();
            }
            throw new IOException("Connection tracking failed with error " + error);
        }
        ByteBuffer original = attribute(response.position(HEADER), TUPLE_ORIG);
        byte[] address = new byte[4];
        attribute(attribute(original, TUPLE_IP), IP_DST).get(address);
        int port = attribute(attribute(original, TUPLE_PROTO), DST_PORT)
                .order(ByteOrder.BIG_ENDIAN)
                .getChar();
        return Optional.of(new InetSocketAddress(InetAddress.getByAddress(address), port));
    }

    /// Names the flow by its replies, which go from this process to the client.
    private static byte[] request(Protocol protocol, InetSocketAddress own, InetSocketAddress client) {
        ByteBuffer out = ByteBuffer.allocate(REQUEST).order(ByteOrder.nativeOrder());
        out.putInt(REQUEST)
                .putShort(CT_GET)
                .putShort((short) 1)
                .putLong(0)
                .put(AF_INET)
                .position(HEADER);
        head(out, NESTED | TUPLE_REPLY, 48);
        head(out, NESTED | TUPLE_IP, 16);
        head(out, IP_SRC, 4).put(own.getAddress().getAddress());
        head(out, IP_DST, 4).put(client.getAddress().getAddress());
        head(out, NESTED | TUPLE_PROTO, 24);
        head(out, PROTO_NUM, 1).put(new byte[] {(byte) (protocol == Protocol.TCP ? 6 : 17), 0, 0, 0});
        head(out, SRC_PORT, 2).put(ByteBuffer.allocate(4).putShort(0, (short) own.getPort()));
        head(out, DST_PORT, 2).put(ByteBuffer.allocate(4).putShort(0, (short) client.getPort()));
        return out.array();
    }

    private static ByteBuffer head(ByteBuffer out, int type, int length) {
        return out.putShort((short) (4 + length)).putShort((short) type);
    }

    /// The value of one of the attributes that start at the buffer's position.
    private static ByteBuffer attribute(ByteBuffer in, int type) throws IOException {
        int at = in.position();
        while (at + 4 <= in.limit()) {
            int length = Math.clamp(in.getChar(at), 4, in.limit() - at);
            if ((in.getChar(at + 2) & ~NESTED) == type) {
                return in.slice(at + 4, length - 4).order(ByteOrder.nativeOrder());
            }
            at += (length + 3) & ~3;
        }
        throw new IOException("The response of connection tracking lacks the attribute " + type);
    }

    @Override
    public synchronized void close() throws IOException {
        if (!closed) {
            closed = true;
            socket.close();
        }
    }
}
