package network.mycelium.containers.network.wire;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import network.mycelium.libp2p.core.wire.ProtoReader;
import network.mycelium.libp2p.core.wire.ProtoWriter;

/// Asks another node for a connection to one of its replicas.
///
/// @param service its key
/// @param replica its name
/// @param port at the service's address
/// @param source key of the service whose container the client is; may be empty
/// @param machine whether the client is a process of the node itself
/// @param client its address
public record Open(
        String service,
        String replica,
        int port,
        boolean datagrams,
        String source,
        boolean machine,
        InetSocketAddress client) {
    /// Bytes of a message of this protocol, at most.
    public static final int MAX = 2 << 10;

    public Open {
        if (port < 1 || port > 0xffff) {
            throw new IllegalArgumentException("Invalid port " + port);
        }
    }

    public byte[] toBytes() {
        var out = new ProtoWriter()
                .text(1, service)
                .text(2, replica)
                .varint(3, port)
                .varint(4, datagrams ? 1 : 0)
                .text(5, source)
                .varint(6, machine ? 1 : 0)
                .bytes(7, client.getAddress().getAddress())
                .varint(8, client.getPort());
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    public static Open parse(byte[] message) {
        String service = "";
        String replica = "";
        String source = "";
        long port = 0;
        long clientPort = 0;
        boolean datagrams = false;
        boolean machine = false;
        byte[] client = {};
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> service = in.utf8();
                case 2 -> replica = in.utf8();
                case 3 -> port = in.varint() & 0xffffffffL;
                case 4 -> datagrams = in.varint() != 0;
                case 5 -> source = in.utf8();
                case 6 -> machine = in.varint() != 0;
                case 7 -> client = in.bytes();
                case 8 -> clientPort = in.varint() & 0xffffffffL;
                default -> {}
            }
        }
        if (port > 0xffff || clientPort > 0xffff) {
            throw new IllegalArgumentException("Invalid port " + Math.max(port, clientPort));
        }
        try {
            var address = new InetSocketAddress(InetAddress.getByAddress(client), (int) clientPort);
            return new Open(service, replica, (int) port, datagrams, source, machine, address);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("Invalid client address of %d bytes".formatted(client.length), e);
        }
    }
}
