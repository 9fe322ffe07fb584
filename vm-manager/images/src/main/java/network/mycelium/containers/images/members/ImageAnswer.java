package network.mycelium.containers.images.members;

import java.util.Optional;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.proto.ImagesProto;
import network.mycelium.support.protobuf.StrictParser;

/// The response to an [ImageRequest]: `images.proto`.
record ImageAnswer(long sizePlusOne, Optional<Digest> document, String mediaType, boolean busy, boolean imported) {
    static final int MAX_SIZE = 1024;
    static final ImageAnswer NOTHING = new ImageAnswer(0, Optional.empty(), "", false, false);
    static final ImageAnswer BUSY = new ImageAnswer(0, Optional.empty(), "", true, false);
    private static final StrictParser<ImagesProto.ImageAnswer> PARSER =
            new StrictParser<>(ImagesProto.ImageAnswer.getDescriptor(), ImagesProto.ImageAnswer.parser());

    /// @throws IllegalArgumentException if the message is invalid
    static ImageAnswer read(byte[] message) {
        var answer = PARSER.parse(message);
        if (answer.getSizePlusOne() < 0) {
            throw new IllegalArgumentException("The reported size exceeds the largest blob size");
        }
        return new ImageAnswer(
                answer.getSizePlusOne(),
                ImageRequest.digest(answer.getSha256()),
                answer.getMediaType(),
                answer.getBusy(),
                answer.getImported());
    }

    byte[] write() {
        return ImagesProto.ImageAnswer.newBuilder()
                .setSizePlusOne(sizePlusOne)
                .setSha256(ImageRequest.bytes(document))
                .setMediaType(mediaType)
                .setBusy(busy)
                .setImported(imported)
                .build()
                .toByteArray();
    }
}
