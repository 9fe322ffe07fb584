package network.mycelium.federation.provider.content;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.WireMessage;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.ipfs.ContentOrigin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;

/// The importing end of a stream of the operation `blocks`. It sends binary CIDs, and receives one response for each.
record BlockTransfer(BridgeStream stream) implements ContentOrigin.Transfer {
    static final int MAX_CID = 256;
    private static final int MAX_RESPONSE = (2 << 20) + 16;

    /// @param block empty for one that is absent
    static byte[] response(Optional<byte[]> block) {
        return block.map(data -> new ProtoWriter().varint(1, 1).bytes(2, data).toBytes())
                .orElse(new byte[0]);
    }

    @Override
    public void request(List<Cid> blocks) throws IOException {
        var frames = new ByteArrayOutputStream();
        blocks.forEach(cid -> frames.writeBytes(Delimited.frame(cid.bytes())));
        stream.write(frames.toByteArray(), 0, frames.size());
    }

    @Override
    public Optional<byte[]> next() throws IOException {
        var response = new WireMessage(stream.receive(MAX_RESPONSE));
        try {
            return response.flag(1) ? Optional.of(response.bytes(2)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid response: " + e.getMessage(), e);
        }
    }

    /// A reset, so that the bridge does not send the responses that nobody reads.
    @Override
    public void close() {
        stream.reset();
    }
}
