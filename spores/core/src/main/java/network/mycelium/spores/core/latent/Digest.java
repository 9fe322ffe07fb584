package network.mycelium.spores.core.latent;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// What a client needs of many records, packed: who, where, health, usage, how much it was there. The signature
/// is of who made the digest, who checked those of the records.
public final class Digest {
    /// Of one record.
    public static final int MAX_ENTRY = 64;

    /// Members that a home names to a client; a client looks at no more.
    public static final int MAX_HOMES = 32;

    private static final String DOMAIN = "mycelium-digest";
    private static final byte[] TYPE = {};
    private static final int FIXED = Long.BYTES + 5 + 1;
    private static final int MAX_LOCATION = MAX_ENTRY - FIXED;

    /// @param place of the member: see [#place]
    /// @param present percent of its time in which it was there
    /// @param location empty if the record has none that is short enough
    public record Entry(long place, int health, LatentRecord.Usage usage, int present, List<Multiaddr> location) {
        static Entry of(SignedRecord signed) {
            LatentRecord record = signed.record();
            Attendance presence = record.presence();
            return new Entry(
                    Digest.place(signed.author()),
                    record.health(),
                    record.usage(),
                    (int) (presence.upSeconds() * LatentRecord.MAX_PERCENT / presence.seconds()),
                    record.locations().stream()
                            .filter(location -> location.bytes().length <= MAX_LOCATION)
                            .limit(1)
                            .toList());
        }
    }

    private Digest() {}

    /// A member's id in eight bytes. Two members of one are as good as impossible, and cost a client one vain
    /// dial.
    public static long place(PeerId peer) {
        return Sums.hash(peer.bytes());
    }

    static byte[] pack(List<SignedRecord> records) {
        var out = ByteBuffer.allocate(records.size() * MAX_ENTRY);
        for (SignedRecord one : records) {
            Entry entry = Entry.of(one);
            byte[] location = entry.location.isEmpty()
                    ? new byte[0]
                    : entry.location.getFirst().bytes();
            out.putLong(entry.place)
                    .put((byte) entry.health)
                    .put((byte) entry.usage.processors())
                    .put((byte) entry.usage.memory())
                    .put((byte) entry.usage.disk())
                    .put((byte) entry.present)
                    .put((byte) location.length)
                    .put(location);
        }
        byte[] packed = new byte[out.position()];
        out.flip().get(packed);
        return packed;
    }

    /// @return a signed envelope around the packed records
    public static byte[] seal(List<SignedRecord> records, Envelopes envelopes) {
        return envelopes.seal(DOMAIN, TYPE, pack(records));
    }

    /// @param maker who gave it
    /// @throws IllegalArgumentException if that member did not sign it, or it is no digest
    public static List<Entry> open(byte[] digest, PeerId maker, Envelopes envelopes) {
        Envelopes.Opened opened = envelopes.open(DOMAIN, digest);
        if (!opened.signer().equals(maker)) {
            throw new IllegalArgumentException("The digest of %s is signed by %s".formatted(maker, opened.signer()));
        }
        return unpack(opened.payload());
    }

    private static List<Entry> unpack(byte[] packed) {
        List<Entry> entries = new ArrayList<>();
        var in = ByteBuffer.wrap(packed);
        try {
            while (in.hasRemaining()) {
                long place = in.getLong();
                int health = in.get();
                var usage = new LatentRecord.Usage(in.get(), in.get(), in.get());
                int present = in.get();
                byte[] location = new byte[Byte.toUnsignedInt(in.get())];
                in.get(location);
                entries.add(new Entry(
                        place,
                        health,
                        usage,
                        present,
                        location.length == 0 ? List.of() : List.of(Multiaddr.parse(location))));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("A digest is cut off", e);
        }
        return entries;
    }
}
