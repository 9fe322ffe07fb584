package network.mycelium.federation.provider.content;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.ipfs.ContentOrigin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.wire.Delimited;

/// The importing end of a stream of the operation `blocks`. It sends binary CIDs, and receives one response for each.
record BlockTransfer(BridgeStream stream) implements ContentOrigin.Transfer {
    static final int MAX_CID = 256;
    private static final int MAX_RESPONSE = (2 << 20) + 16;

    /// @param block empty for one that is absent
    static byte[] response(Optional<byte[]> block) {
        var out = Wire.BlockResponse.newBuilder();
        block.ifPresent(data -> out.setFound(true).setData(ByteString.copyFrom(data)));
        return out.build().toByteArray();
    }

    @Override
    public void request(List<Cid> blocks) throws IOException {
        var frames = new ByteArrayOutputStream();
        blocks.forEach(cid -> frames.writeBytes(Delimited.frame(cid.bytes())));
        stream.write(frames.toByteArray(), 0, frames.size());
    }

    @Override
    public Optional<byte[]> next() throws IOException {
        try {
            Wire.BlockResponse response = Parsers.BLOCK_RESPONSE.parse(stream.receive(MAX_RESPONSE));
            return response.getFound() ? Optional.of(response.getData().toByteArray()) : Optional.empty();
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
