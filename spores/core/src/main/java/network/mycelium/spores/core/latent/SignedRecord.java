package network.mycelium.spores.core.latent;

import java.util.Arrays;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.records.SignedRecords;

/// A record whose author was checked.
///
/// @param envelope the bytes that were signed, with the signature
/// @param version names exactly these bytes, among those of one author
public record SignedRecord(PeerId author, byte[] envelope, long version, LatentRecord record)
        implements SignedRecords.Entry<PeerId, PeerId, SignedRecord> {
    /// What the signature is for.
    static final String DOMAIN = "mycelium-latent";

    private static final byte[] TYPE = {};

    /// Signs a record in this node's name.
    public static SignedRecord sign(LatentRecord record, Envelopes envelopes) {
        return of(envelopes.self(), envelopes.seal(DOMAIN, TYPE, RecordCodec.encode(record)), record);
    }

    static SignedRecord of(PeerId author, byte[] envelope, LatentRecord record) {
        return new SignedRecord(author, envelope, Sums.hash(envelope), record);
    }

    /// As its author tells it.
    public UnverifiedRecord told() {
        return new UnverifiedRecord(author, envelope, (int) (LatentRecords.TTL / LatentRecords.SECOND));
    }

    @Override
    public PeerId key() {
        return author;
    }

    /// The higher number counts; of one number the lower bytes, on all nodes alike.
    @Override
    public boolean covers(SignedRecord other) {
        int order = Long.compare(record.number(), other.record.number());
        return order != 0 ? order > 0 : Arrays.compareUnsigned(envelope, other.envelope) <= 0;
    }

    @Override
    public long size() {
        return envelope.length;
    }
}
