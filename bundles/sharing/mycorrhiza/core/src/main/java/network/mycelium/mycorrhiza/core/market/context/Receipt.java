package network.mycelium.mycorrhiza.core.market.context;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.Arrays;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.protobuf.StrictParser;

/// The running totals of all grants that one provider gave to one requester.
///
/// @param granted the sum of the grants' durations in milliseconds
/// @param recent the total after decay, as of `signedAt`
/// @param signed the encoded body and the signatures so far
public record Receipt(
        Pair pair,
        long sequence,
        long granted,
        Consumption total,
        Consumption recent,
        Instant signedAt,
        Wire.SignedReceipt signed) {
    private static final String DOMAIN = "mycelium-market-receipt";
    private static final int MAX_BYTES = 2048;
    private static final StrictParser<Wire.ReceiptBody> BODIES =
            new StrictParser<>(Wire.ReceiptBody.getDescriptor(), Wire.ReceiptBody.parser());

    public record Pair(PeerId provider, PeerId requester) {
        public boolean includes(PeerId member) {
            return provider.equals(member) || requester.equals(member);
        }
    }

    /// The totals before the first grant.
    static Receipt none(Pair pair) {
        return new Receipt(
                pair, 0, 0, Consumption.NONE, Consumption.NONE, Instant.EPOCH, Wire.SignedReceipt.getDefaultInstance());
    }

    /// Reads a receipt without checking its signatures.
    public static Receipt read(Wire.SignedReceipt signed) {
        WireValues.require(signed.getSerializedSize() <= MAX_BYTES, "The receipt exceeds 2 KiB.");
        Wire.ReceiptBody body = BODIES.parse(signed.getBody().toByteArray());
        WireValues.require(body.getSequence() > 0, "Invalid receipt: expected a positive sequence number.");
        return new Receipt(
                new Pair(WireValues.peer(body.getProvider()), WireValues.peer(body.getRequester())),
                body.getSequence(),
                WireValues.millis(body.getGranted()),
                WireValues.read(body.getTotal()),
                WireValues.read(body.getRecent()),
                Instant.ofEpochMilli(WireValues.millis(body.getSignedAt())),
                signed);
    }

    /// The following receipt, signed by the requester.
    public Receipt next(Consumption use, long millis, Instant now, Envelopes requester) {
        Instant at = now.isAfter(signedAt) ? now : signedAt;
        ByteString body = Wire.ReceiptBody.newBuilder()
                .setProvider(WireValues.write(pair.provider()))
                .setRequester(WireValues.write(pair.requester()))
                .setSequence(sequence + 1)
                .setGranted(granted + millis)
                .setTotal(WireValues.write(total.plus(use)))
                .setRecent(WireValues.write(recentAt(at).plus(use)))
                .setSignedAt(at.toEpochMilli())
                .build()
                .toByteString();
        return read(Wire.SignedReceipt.newBuilder()
                .setBody(body)
                .setRequesterSignature(sign(body, requester))
                .build());
    }

    public Receipt countersigned(Envelopes provider) {
        return read(signed.toBuilder()
                .setProviderSignature(sign(signed.getBody(), provider))
                .build());
    }

    public Consumption recentAt(Instant at) {
        return new RecentUsage(recent, Consumption.NONE, signedAt).at(at).used();
    }

    /// The higher sequence number wins, and then the greater body, so receipts merge in any order.
    public boolean supersedes(Receipt other) {
        if (sequence != other.sequence) {
            return sequence > other.sequence;
        }
        return ByteString.unsignedLexicographicalComparator().compare(signed.getBody(), other.signed.getBody()) > 0;
    }

    public void verifyRequester(Envelopes envelopes) {
        verify(signed.getRequesterSignature(), pair.requester(), envelopes);
    }

    public void verifyBoth(Envelopes envelopes) {
        verifyRequester(envelopes);
        verify(signed.getProviderSignature(), pair.provider(), envelopes);
    }

    private void verify(ByteString signature, PeerId signer, Envelopes envelopes) {
        Envelopes.Opened opened = envelopes.open(DOMAIN, signature.toByteArray());
        WireValues.require(
                opened.signer().equals(signer) && Arrays.equals(opened.payload(), hash(signed.getBody())),
                "The receipt lacks a valid signature of one of its members.");
    }

    private static ByteString sign(ByteString body, Envelopes envelopes) {
        return ByteString.copyFrom(envelopes.seal(DOMAIN, new byte[0], hash(body)));
    }

    private static byte[] hash(ByteString body) {
        return Multihash.digest(Multicodec.SHA2_256, body.toByteArray()).digest();
    }
}
