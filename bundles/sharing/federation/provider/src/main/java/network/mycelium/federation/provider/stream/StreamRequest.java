package network.mycelium.federation.provider.stream;

import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.core.WireMessage;
import network.mycelium.wire.ProtoWriter;

/// Opens a stream of an operation.
///
/// @param network an ID: between bridges the sender's, and from a member the partner's
/// @param operation may be unknown to the receiver
public record StreamRequest(String network, String operation, byte[] payload) {
    public static final int MAX_BYTES = Bridges.MAX_REQUEST + 256;

    public StreamRequest {
        Names.network(network);
        if (payload.length > Bridges.MAX_REQUEST) {
            throw new IllegalArgumentException("A request exceeds %d bytes".formatted(Bridges.MAX_REQUEST));
        }
    }

    public Operation known() throws RefusedException {
        return Operation.named(operation)
                .orElseThrow(() -> new RefusedException(
                        "the operation \"%s\" does not cross a bridge".formatted(Names.printable(operation))));
    }

    public byte[] toBytes() {
        return new ProtoWriter()
                .text(1, network)
                .text(2, operation)
                .bytes(3, payload)
                .toBytes();
    }

    public static StreamRequest parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        return new StreamRequest(in.text(1), in.text(2), in.bytes(3));
    }
}
