package network.mycelium.containers.images.members;

import java.util.Optional;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.libp2p.core.wire.ProtoReader;
import network.mycelium.libp2p.core.wire.ProtoWriter;

/// What a member says to a request; see `images.proto`.
record ImageAnswer(long sizePlusOne, Optional<Digest> document, String mediaType, boolean busy, boolean imported) {
    static final int MAX_SIZE = 1024;
    static final ImageAnswer NOTHING = new ImageAnswer(0, Optional.empty(), "", false, false);
    static final ImageAnswer BUSY = new ImageAnswer(0, Optional.empty(), "", true, false);

    /// @throws IllegalArgumentException if it is none
    static ImageAnswer read(byte[] message) {
        long sizePlusOne = 0;
        Optional<Digest> document = Optional.empty();
        String mediaType = "";
        boolean busy = false;
        boolean imported = false;
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> sizePlusOne = in.varint();
                case 2 -> document = ImageRequest.digest(in);
                case 3 -> mediaType = in.utf8();
                case 4 -> busy = in.varint() != 0;
                case 5 -> imported = in.varint() != 0;
                default -> {}
            }
        }
        if (sizePlusOne < 0) {
            throw new IllegalArgumentException("A blob is said to have more bytes than there are");
        }
        return new ImageAnswer(sizePlusOne, document, mediaType, busy, imported);
    }

    byte[] write() {
        var out = new ProtoWriter()
                .varint(1, sizePlusOne)
                .bytes(2, ImageRequest.bytes(document))
                .text(3, mediaType)
                .varint(4, busy ? 1 : 0);
        return (imported ? out.varint(5, 1) : out).toBytes();
    }
}
