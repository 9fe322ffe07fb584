package network.mycelium.repository.peers;

import java.util.HexFormat;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The body of a statement of kind [#KIND], whose key is the publisher's: which index of theirs the network uses.
///
/// @param sequence the index's own
/// @param index SHA-256 of `index.xml`, in which the publisher's signature is
/// @param signature SHA-256 of `index.xml.sig` for an index of format 1; else empty
record ApprovedIndex(long sequence, String index, int indexSize, String signature, int signatureSize) {
    static final String KIND = "publisher";
    private static final int MAX_INDEX = 32 << 20;
    private static final int DIGEST = 32;
    static final int MAX_SIGNATURE = 4 << 10;

    ApprovedIndex(long sequence, String index, int indexSize) {
        this(sequence, index, indexSize, "", 0);
    }

    byte[] toBytes() {
        var out = new ProtoWriter()
                .varint(1, sequence)
                .bytes(2, HexFormat.of().parseHex(index))
                .varint(3, indexSize);
        if (!signature.isEmpty()) {
            out.bytes(4, HexFormat.of().parseHex(signature)).varint(5, signatureSize);
        }
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static ApprovedIndex parse(byte[] body) {
        var in = new ProtoReader(body);
        long sequence = 0;
        byte[] index = {};
        long indexSize = 0;
        byte[] signature = {};
        long signatureSize = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> sequence = in.varint();
                case 2 -> index = in.bytes();
                case 3 -> indexSize = in.varint();
                case 4 -> signature = in.bytes();
                case 5 -> signatureSize = in.varint();
                default -> {}
            }
        }
        if (sequence < 0 || index.length != DIGEST || indexSize < 1 || indexSize > MAX_INDEX) {
            throw new IllegalArgumentException("A statement about a publisher does not name an index");
        }
        boolean detached = signature.length == DIGEST && signatureSize >= 1 && signatureSize <= MAX_SIGNATURE;
        if (!detached && (signature.length > 0 || signatureSize != 0)) {
            throw new IllegalArgumentException("A statement about a publisher names an invalid signature file");
        }
        HexFormat hex = HexFormat.of();
        return new ApprovedIndex(
                sequence, hex.formatHex(index), (int) indexSize, hex.formatHex(signature), (int) signatureSize);
    }
}
