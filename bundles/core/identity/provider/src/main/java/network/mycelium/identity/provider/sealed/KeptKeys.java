package network.mycelium.identity.provider.sealed;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.provider.sealed.SealedContent.Box;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Boxes that this node was given after a content was sealed, or made for its own next key. They are in a file, as they
/// came: encrypted for this node. Thread-safe.
final class KeptKeys {
    private static final Logger LOG = System.getLogger(KeptKeys.class.getName());

    private final Path file;
    /// By the seal and the reader.
    private final Map<String, Kept> all = new LinkedHashMap<>();

    private record Kept(byte[] seal, Box box) {}

    KeptKeys(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                var in = new ProtoReader(Files.readAllBytes(file));
                for (int field; (field = in.next()) != 0; ) {
                    if (field == 1) {
                        read(in.message());
                    }
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "{0} is damaged, other members are asked again: {1}", file, e.getMessage());
        }
    }

    private void read(ProtoReader in) {
        byte[] seal = {};
        var box = new Box(new byte[0], new byte[0]);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> seal = in.bytes();
                case 2 -> box = Box.read(in.message());
                default -> {}
            }
        }
        all.put(name(seal, box), new Kept(seal, box));
    }

    private static String name(byte[] seal, Box box) {
        HexFormat hex = HexFormat.of();
        return hex.formatHex(seal) + hex.formatHex(box.reader());
    }

    synchronized Optional<Box> find(byte[] seal, PeerId reader) {
        return Optional.ofNullable(all.get(name(seal, Box.of(reader, new byte[0]))))
                .map(Kept::box);
    }

    /// @param seals of what holds now: what is kept for others is forgotten
    synchronized void keep(byte[] seal, Box box, Collection<String> seals) throws IOException {
        all.values().removeIf(kept -> !seals.contains(HexFormat.of().formatHex(kept.seal())));
        all.put(name(seal, box), new Kept(seal, box));
        var out = new ProtoWriter();
        all.values()
                .forEach(kept -> out.message(
                        1,
                        new ProtoWriter()
                                .bytes(1, kept.seal())
                                .message(2, kept.box().write())));
        AtomicFiles.writePrivate(file, out.toBytes());
    }
}
