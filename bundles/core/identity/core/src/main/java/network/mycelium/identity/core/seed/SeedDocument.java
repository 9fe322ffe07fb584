package network.mycelium.identity.core.seed;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The addresses of a network, and which partition continues after a split: `SeedSpore` of `seed.proto`.
///
/// @param network see [#tag]
/// @param version 1 to 2^32−1
/// @param made in milliseconds; shown, never judged
/// @param charter what its writer followed
/// @param epoch how often the right to continue was granted, up to 2^32−1
/// @param holder who got it last; there if the epoch is not 0
public record SeedDocument(
        Hash network,
        long version,
        long made,
        Pin charter,
        List<Whereabouts> backbone,
        long epoch,
        Optional<PeerId> holder) {
    public static final String DOMAIN = "mycelium-seed";
    public static final int MAX_SIZE = 16 << 10;
    public static final int MAX_BACKBONE = 32;

    private static final int FORMAT = 1;

    /// Where a member was.
    ///
    /// @param addresses multiaddrs, which need not be understood here
    /// @param seen in milliseconds, by the writer's clock
    public record Whereabouts(PeerId peer, List<String> addresses, long seen) {
        public static final int MAX_ADDRESSES = 8;
        /// In characters.
        public static final int MAX_ADDRESS = 256;

        public Whereabouts {
            addresses = List.copyOf(addresses);
            Fields.require(
                    addresses.size() <= MAX_ADDRESSES
                            && addresses.stream().allMatch(one -> !one.isEmpty() && one.length() <= MAX_ADDRESS),
                    "a member has at most 8 addresses, each of 1 to 256 characters");
        }

        private static Whereabouts read(ProtoReader in) {
            PeerId peer = null;
            List<String> addresses = new ArrayList<>();
            long seen = 0;
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> peer = PeerId.parse(in.bytes());
                    case 2 -> addresses.add(in.text());
                    case 3 -> seen = Fields.time(in);
                    default -> throw new MalformedDocument("a member's address entry has an unknown field");
                }
            }
            Fields.require(peer != null, "an address entry names no member");
            return new Whereabouts(peer, addresses, seen);
        }

        private ProtoWriter write() {
            var out = new ProtoWriter().bytes(1, peer.bytes());
            addresses.forEach(address -> out.text(2, address));
            Fields.put(out, 3, seen);
            return out;
        }
    }

    public SeedDocument {
        backbone = List.copyOf(backbone);
        Fields.require(version >= 1 && version <= Fields.MAX_UINT32, "a seed spore's version is 1 to 4294967295");
        Fields.require(epoch >= 0 && epoch <= Fields.MAX_UINT32, "an epoch is 0 to 4294967295");
        Fields.require(holder.isPresent() == epoch > 0, "every epoch but 0 requires a holder");
        Fields.require(
                backbone.size() <= MAX_BACKBONE
                        && backbone.stream().map(Whereabouts::peer).distinct().count() == backbone.size(),
                "a seed spore has at most 32 members, all different");
    }

    /// What tells a network's seed spores to who knows its id, and nobody else.
    public static Hash tag(Hash network) {
        return Hash.sha256(DOMAIN.getBytes(StandardCharsets.UTF_8), network.bytes());
    }

    /// @throws MalformedDocument if it is none, or of a format that is not read, which the message says
    public static SeedDocument parse(byte[] bytes) {
        return Fields.canonical("seed spore", bytes, MAX_SIZE, SeedDocument::read, SeedDocument::write);
    }

    public byte[] toBytes() {
        return write().toBytes();
    }

    private static SeedDocument read(ProtoReader in) {
        long format = 0;
        Hash network = null;
        long version = 0;
        long made = 0;
        int charter = 0;
        Hash charterHash = null;
        List<Whereabouts> backbone = new ArrayList<>();
        long epoch = 0;
        Optional<PeerId> holder = Optional.empty();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> {
                    format = Fields.uint32(in);
                    Fields.require(
                            format == FORMAT,
                            "this seed spore is of format %d, and this version reads format %d alone"
                                    .formatted(format, FORMAT));
                }
                case 2 -> network = Hash.of(in.bytes());
                case 3 -> version = Fields.uint32(in);
                case 4 -> made = Fields.time(in);
                case 5 -> charter = Fields.number(in);
                case 6 -> charterHash = Hash.of(in.bytes());
                case 7 -> backbone.add(Whereabouts.read(in.message()));
                case 8 -> epoch = Fields.uint32(in);
                case 9 -> holder = Optional.of(PeerId.parse(in.bytes()));
                default -> throw new MalformedDocument("a seed spore has an unknown field");
            }
        }
        Fields.require(
                format == FORMAT && network != null && charterHash != null,
                "a seed spore says its format, network and charter");
        return new SeedDocument(network, version, made, new Pin(charter, charterHash), backbone, epoch, holder);
    }

    private ProtoWriter write() {
        var out = new ProtoWriter().varint(1, FORMAT).bytes(2, network.bytes()).varint(3, version);
        Fields.put(out, 4, made);
        Fields.put(out, 5, charter.version());
        out.bytes(6, charter.charter().bytes());
        backbone.forEach(member -> out.message(7, member.write()));
        Fields.put(out, 8, epoch);
        holder.ifPresent(peer -> out.bytes(9, peer.bytes()));
        return out;
    }
}
