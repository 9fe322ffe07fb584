package network.mycelium.identity.provider.compat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;

/// The genesis document of a network of format 1.
///
/// @param id SHA-256 of the document
/// @param threshold how many operators had to sign a directive
public record Format1Genesis(Hash id, String name, List<PeerId> founders, int threshold) {
    private static final int MAX_SIZE = 16 << 10;
    private static final int MAX_THRESHOLD = 64;

    /// Whether a file is the genesis document of such a network. One that cannot be read is not.
    public static boolean isIn(Path file) {
        try {
            read(file);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    static Format1Genesis read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return parse(in.readNBytes(MAX_SIZE));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private static Format1Genesis parse(byte[] bytes) {
        var in = new ProtoReader(bytes);
        Fields.require(in.next() == 1 && in.varint() == 1, "not of format 1");
        String name = "";
        long threshold = 0;
        List<PeerId> founders = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 2 -> name = in.text();
                case 4 -> founders.add(PeerId.parse(in.bytes()));
                case 5 -> threshold = in.varint();
                default -> {}
            }
        }
        Fields.require(
                !name.isBlank() && !founders.isEmpty() && threshold >= 1 && threshold <= MAX_THRESHOLD,
                "name, founder or threshold is missing");
        return new Format1Genesis(Hash.sha256(bytes), name, List.copyOf(founders), (int) threshold);
    }
}
