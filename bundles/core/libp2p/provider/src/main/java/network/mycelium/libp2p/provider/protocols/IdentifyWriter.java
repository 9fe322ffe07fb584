package network.mycelium.libp2p.provider.protocols;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;

/// Writes an identify message in as many parts as it takes for others to read it: rust-libp2p takes 4 KiB in one,
/// go-libp2p ten of 8 KiB. What does not fit into ten is left out.
final class IdentifyWriter {
    static final int MAX_PART = 4 << 10;
    private static final int MAX_PARTS = 10;
    /// Before each field: its number, and the length.
    private static final int HEADER = 4;

    private final ByteArrayOutputStream framed = new ByteArrayOutputStream(1024);
    private ProtoWriter part = new ProtoWriter();
    private int size;
    private int parts;

    IdentifyWriter field(int number, String value) {
        return field(number, value.getBytes(StandardCharsets.UTF_8));
    }

    IdentifyWriter field(int number, byte[] value) {
        if (size + HEADER + value.length > MAX_PART) {
            endPart();
        }
        if (parts < MAX_PARTS) {
            part.bytes(number, value);
            size += HEADER + value.length;
        }
        return this;
    }

    private void endPart() {
        if (size > 0) {
            framed.writeBytes(Delimited.frame(part.toBytes()));
            parts++;
        }
        part = new ProtoWriter();
        size = 0;
    }

    /// All parts, each after its length.
    byte[] framed() {
        endPart();
        return framed.toByteArray();
    }
}
