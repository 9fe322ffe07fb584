package network.mycelium.containers.network.wire;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Asks another node for a connection to one of its replicas.
///
/// @param service its key
/// @param replica its name
/// @param port at the service's address
/// @param source key of the service whose container the client is; may be empty
/// @param machine whether the client is a process of the node itself
/// @param client its address
/// @param published whether the client connected to a published port
/// @param peer the address of the replica that the client is, if it connected to the address of a replica
public record Open(
        String service,
        String replica,
        int port,
        boolean datagrams,
        String source,
        boolean machine,
        InetSocketAddress client,
        boolean published,
        Optional<InetAddress> peer) {
    /// Bytes of a message of this protocol, at most.
    public static final int MAX = 2 << 10;

    public Open {
        if (port < 1 || port > 0xffff) {
            throw new IllegalArgumentException("Invalid port " + port);
        }
    }

    /// For a client of a service's own address.
    public Open(
            String service,
            String replica,
            int port,
            boolean datagrams,
            String source,
            boolean machine,
            InetSocketAddress client) {
        this(service, replica, port, datagrams, source, machine, client, false, Optional.empty());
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
        if (published) {
            out.varint(9, 1);
        }
        peer.ifPresent(address -> out.bytes(10, address.getAddress()));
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
        boolean published = false;
        byte[] client = {};
        byte[] peer = {};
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
                case 9 -> published = in.varint() != 0;
                case 10 -> peer = in.bytes();
                default -> {}
            }
        }
        if (port > 0xffff || clientPort > 0xffff) {
            throw new IllegalArgumentException("Invalid port " + Math.max(port, clientPort));
        }
        try {
            var address = new InetSocketAddress(InetAddress.getByAddress(client), (int) clientPort);
            Optional<InetAddress> own =
                    peer.length == 0 ? Optional.empty() : Optional.of(InetAddress.getByAddress(peer));
            return new Open(service, replica, (int) port, datagrams, source, machine, address, published, own);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("Invalid client address: expected 4 or 16 bytes", e);
        }
    }
}
