package network.mycelium.containers.network.wire;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import com.google.protobuf.ByteString;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import network.mycelium.containers.network.proto.Wire;
import network.mycelium.support.protobuf.StrictParser;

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

    private static final StrictParser<Wire.Open> PARSER =
            new StrictParser<>(Wire.Open.getDescriptor(), Wire.Open.parser());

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
        var out = Wire.Open.newBuilder()
                .setService(service)
                .setReplica(replica)
                .setPort(port)
                .setDatagrams(datagrams)
                .setSource(source)
                .setMachine(machine)
                .setClient(ByteString.copyFrom(client.getAddress().getAddress()))
                .setClientPort(client.getPort())
                .setPublished(published);
        peer.ifPresent(address -> out.setPeer(ByteString.copyFrom(address.getAddress())));
        return out.build().toByteArray();
    }

    /// @throws IllegalArgumentException if it is none
    public static Open parse(byte[] message) {
        Wire.Open in = PARSER.parse(message);
        return new Open(
                in.getService(),
                in.getReplica(),
                in.getPort(),
                in.getDatagrams(),
                in.getSource(),
                in.getMachine(),
                new InetSocketAddress(address(in.getClient()), (int) bounded("port", in.getClientPort(), 0xffff)),
                in.getPublished(),
                in.getPeer().isEmpty() ? Optional.empty() : Optional.of(address(in.getPeer())));
    }

    private static InetAddress address(ByteString bytes) {
        try {
            return InetAddress.getByAddress(bytes.toByteArray());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("Invalid client address: expected 4 or 16 bytes", e);
        }
    }
}
