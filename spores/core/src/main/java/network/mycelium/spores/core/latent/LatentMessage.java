package network.mycelium.spores.core.latent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What two nodes tell each other of latent records: `Exchange` of `latent.proto`.
///
/// @param sums see [Sums]; empty if it is not about them
/// @param versions of records in the parts that differ
/// @param records to be taken
/// @param wanted whose records the sender lacks
/// @param services names of which the sender wants to know who offers them
/// @param wantsDigest whether the sender looks for further homes
/// @param digest see [Digest]; empty if none was wanted
public record LatentMessage(
        byte[] sums,
        Map<PeerId, Long> versions,
        List<UnverifiedRecord> records,
        List<PeerId> wanted,
        List<String> services,
        boolean wantsDigest,
        byte[] digest) {
    /// Versions, records and wanted ones together.
    static final int MAX = 50_000;

    static final LatentMessage NOTHING = new LatentMessage(new byte[0], Map.of(), List.of(), List.of(), List.of());

    /// One that is not about a digest.
    public LatentMessage(
            byte[] sums,
            Map<PeerId, Long> versions,
            List<UnverifiedRecord> records,
            List<PeerId> wanted,
            List<String> services) {
        this(sums, versions, records, wanted, services, false, new byte[0]);
    }

    /// News.
    public static LatentMessage of(List<UnverifiedRecord> records) {
        return new LatentMessage(new byte[0], Map.of(), records, List.of(), List.of());
    }

    /// A client's question.
    ///
    /// @param known whose records it has
    public static LatentMessage ask(String service, List<PeerId> known, boolean wantsDigest) {
        return new LatentMessage(new byte[0], Map.of(), List.of(), known, List.of(service), wantsDigest, new byte[0]);
    }

    /// The same answer with a digest.
    public LatentMessage with(byte[] sealed) {
        return new LatentMessage(sums, versions, records, wanted, services, wantsDigest, sealed);
    }

    public boolean isAboutSums() {
        return sums.length > 0;
    }

    public byte[] toBytes() {
        var out = new ProtoWriter();
        if (sums.length > 0) {
            out.bytes(1, sums);
        }
        versions.forEach((author, version) ->
                out.message(2, new ProtoWriter().bytes(1, author.bytes()).varint(2, version)));
        records.forEach(told -> out.message(
                3,
                new ProtoWriter()
                        .bytes(1, told.author().bytes())
                        .bytes(2, told.envelope())
                        .varint(3, told.life())));
        wanted.forEach(author -> out.bytes(4, author.bytes()));
        services.forEach(name -> out.text(5, name));
        if (wantsDigest) {
            out.varint(6, 1);
        }
        if (digest.length > 0) {
            out.bytes(7, digest);
        }
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    public static LatentMessage parse(byte[] bytes) {
        byte[] sums = new byte[0];
        Map<PeerId, Long> versions = new LinkedHashMap<>();
        List<UnverifiedRecord> records = new ArrayList<>();
        List<PeerId> wanted = new ArrayList<>();
        List<String> services = new ArrayList<>();
        boolean wantsDigest = false;
        byte[] digest = new byte[0];
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> sums = in.bytes();
                case 2 -> version(in.message(), versions);
                case 3 -> records.add(told(in.message()));
                case 4 -> wanted.add(PeerId.parse(in.bytes()));
                case 5 -> services.add(in.utf8());
                case 6 -> wantsDigest = in.varint() != 0;
                case 7 -> digest = in.bytes();
                default -> {}
            }
            if (versions.size() + records.size() + wanted.size() + services.size() > MAX) {
                throw new IllegalArgumentException("More than %d latent records in one message".formatted(MAX));
            }
        }
        return new LatentMessage(sums, versions, records, wanted, services, wantsDigest, digest);
    }

    private static void version(ProtoReader in, Map<PeerId, Long> versions) {
        PeerId author = null;
        long version = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> author = PeerId.parse(in.bytes());
                case 2 -> version = in.varint();
                default -> {}
            }
        }
        if (versions.put(known(author), version) != null) {
            throw new IllegalArgumentException("A message has two versions of one author");
        }
    }

    private static UnverifiedRecord told(ProtoReader in) {
        PeerId author = null;
        byte[] envelope = {};
        long life = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> author = PeerId.parse(in.bytes());
                case 2 -> envelope = in.bytes();
                case 3 -> life = in.varint();
                default -> {}
            }
        }
        return new UnverifiedRecord(known(author), envelope, (int) life);
    }

    private static PeerId known(PeerId author) {
        if (author == null) {
            throw new IllegalArgumentException("A latent record has no author");
        }
        return author;
    }
}
