package network.mycelium.identity.provider.sealed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The body of a sealed statement: `SealedContent` of `sealed.proto`.
///
/// @param content encrypted
record SealedContent(Readers readers, byte[] content, List<Box> boxes) {
    static final int MAX_BOXES = 256;
    private static final int MAX_NAMES = 64;
    private static final int READER = 8;

    /// The key to the content for one reader.
    ///
    /// @param reader the first bytes of the hash of its peer id
    record Box(byte[] reader, byte[] sealed) {
        static Box of(PeerId peer, byte[] sealed) {
            return new Box(name(peer), sealed);
        }

        boolean isFor(PeerId peer) {
            return Arrays.equals(reader, name(peer));
        }

        private static byte[] name(PeerId peer) {
            return Arrays.copyOf(Hash.sha256(peer.bytes()).bytes(), READER);
        }

        static Box read(ProtoReader in) {
            byte[] reader = {};
            byte[] sealed = {};
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> reader = in.bytes();
                    case 2 -> sealed = in.bytes();
                    default -> {}
                }
            }
            return new Box(reader, sealed);
        }

        ProtoWriter write() {
            return new ProtoWriter().bytes(1, reader).bytes(2, sealed);
        }
    }

    Optional<Box> boxFor(PeerId peer) {
        return boxes.stream().filter(box -> box.isFor(peer)).findFirst();
    }

    /// What the boxes are bound to.
    byte[] seal(byte[] network, String kind, String key) {
        byte[] seal = new ProtoWriter()
                .bytes(1, network)
                .text(2, kind)
                .text(3, key)
                .message(4, write(readers))
                .bytes(5, Hash.sha256(content).bytes())
                .toBytes();
        return Hash.sha256(seal).bytes();
    }

    byte[] toBytes() {
        var out = new ProtoWriter().message(1, write(readers)).bytes(2, content);
        boxes.forEach(box -> out.message(3, box.write()));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static SealedContent parse(byte[] body) {
        var in = new ProtoReader(body);
        Readers readers = null;
        byte[] content = {};
        List<Box> boxes = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> {
                    // Other readers of Protobuf would merge the two, and so let others read it.
                    if (readers != null) {
                        throw new IllegalArgumentException("it has two lists of readers");
                    }
                    readers = readers(in.message());
                }
                case 2 -> content = in.bytes();
                case 3 -> boxes.add(Box.read(in.message()));
                default -> {}
            }
        }
        if (boxes.size() > MAX_BOXES) {
            throw new IllegalArgumentException("it is sealed for more than %d readers".formatted(MAX_BOXES));
        }
        return new SealedContent(
                readers == null ? new Readers(Access.RESTRICTED, List.of(), Map.of()) : readers, content, boxes);
    }

    private static ProtoWriter write(Readers readers) {
        var out = new ProtoWriter().varint(1, readers.least().ordinal());
        readers.roles().forEach(role -> out.text(2, role));
        readers.labels()
                .forEach((name, value) ->
                        out.message(3, new ProtoWriter().text(1, name).text(2, value)));
        return out;
    }

    private static Readers readers(ProtoReader in) {
        long least = 0;
        List<String> roles = new ArrayList<>();
        Map<String, String> labels = new TreeMap<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> least = in.varint();
                case 2 -> roles.add(in.utf8());
                case 3 -> label(in.message(), labels);
                default -> {}
            }
        }
        if (least < 0 || least >= Access.values().length || roles.size() > MAX_NAMES || labels.size() > MAX_NAMES) {
            throw new IllegalArgumentException("its list of readers is invalid");
        }
        return new Readers(Access.values()[(int) least], roles, labels);
    }

    private static void label(ProtoReader in, Map<String, String> labels) {
        String name = "";
        String value = "";
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                name = in.utf8();
            } else if (field == 2) {
                value = in.utf8();
            }
        }
        labels.put(name, value);
    }
}
