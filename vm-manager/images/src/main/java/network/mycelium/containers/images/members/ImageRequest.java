package network.mycelium.containers.images.members;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.Optional;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.proto.ImagesProto;
import network.mycelium.support.protobuf.StrictParser;

/// A request for an image name or a blob: `images.proto`.
///
/// @param reference empty if a blob is requested
record ImageRequest(String reference, Optional<Digest> blob, long offset) {
    static final int MAX_SIZE = 1024;
    private static final StrictParser<ImagesProto.ImageRequest> PARSER =
            new StrictParser<>(ImagesProto.ImageRequest.getDescriptor(), ImagesProto.ImageRequest.parser());

    /// @throws IllegalArgumentException if the message is invalid
    static ImageRequest read(byte[] message) {
        var request = PARSER.parse(message);
        if (request.getOffset() < 0) {
            throw new IllegalArgumentException("The requested offset exceeds the largest blob size");
        }
        return new ImageRequest(request.getReference(), digest(request.getSha256()), request.getOffset());
    }

    static Optional<Digest> digest(ByteString sha256) {
        return sha256.isEmpty()
                ? Optional.empty()
                : Optional.of(new Digest(HexFormat.of().formatHex(sha256.toByteArray())));
    }

    static ByteString bytes(Optional<Digest> digest) {
        return ByteString.fromHex(digest.map(Digest::hex).orElse(""));
    }

    byte[] write() {
        return ImagesProto.ImageRequest.newBuilder()
                .setReference(reference)
                .setSha256(bytes(blob))
                .setOffset(offset)
                .build()
                .toByteArray();
    }
}
