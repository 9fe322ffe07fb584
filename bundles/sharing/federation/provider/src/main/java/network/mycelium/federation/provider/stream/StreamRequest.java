package network.mycelium.federation.provider.stream;

import com.google.protobuf.ByteString;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.proto.Wire;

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
        return toWire().toByteArray();
    }

    public Wire.StreamRequest toWire() {
        return Wire.StreamRequest.newBuilder()
                .setNetwork(network)
                .setOperation(operation)
                .setPayload(ByteString.copyFrom(payload))
                .build();
    }

    public static StreamRequest parse(byte[] bytes) {
        return from(Parsers.STREAM_REQUEST.parse(bytes));
    }

    public static StreamRequest from(Wire.StreamRequest in) {
        return new StreamRequest(
                in.getNetwork(), in.getOperation(), in.getPayload().toByteArray());
    }
}
