package network.mycelium.capsules;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// A signed, immutable record: a dag-cbor block with a body and its COSE signature. Two capsules are equal if their
/// ids are.
public final class Capsule {
    /// The largest encoded capsule, in bytes.
    public static final int MAX_BYTES = 256 << 10;

    /// The most parents of one capsule.
    public static final int MAX_PARENTS = 4096;

    private final Cid id;
    private final PeerId signer;
    private final Header header;
    private final CapsuleBody body;
    private final byte[] encoded;

    /// The signed fields that all kinds share.
    ///
    /// @param network the id of the signer's network; empty if it had none
    /// @param time by the signer's clock, in whole milliseconds
    /// @param parents the capsules that this one derives from
    /// @param previous in a result: the runner's result before it, so that a gap in its record shows. Not a parent
    public record Header(String network, Instant time, List<Cid> parents, Optional<Cid> previous) {
        public Header {
            Checks.length("network id", network, 0, 128);
            Checks.range("number of parents", parents.size(), 0, MAX_PARENTS);
            parents = List.copyOf(parents);
        }
    }

    /// For codecs. It checks nothing: get capsules from [Capsules].
    public Capsule(Cid id, PeerId signer, Header header, CapsuleBody body, byte[] encoded) {
        this.id = id;
        this.signer = signer;
        this.header = header;
        this.body = body;
        this.encoded = encoded.clone();
    }

    /// The CID of the encoded block.
    public Cid id() {
        return id;
    }

    /// The signer, whose peer id contains the verification key.
    public PeerId signer() {
        return signer;
    }

    public Header header() {
        return header;
    }

    /// Short for the parents in the [#header].
    public List<Cid> parents() {
        return header.parents();
    }

    public CapsuleBody body() {
        return body;
    }

    /// The body, if it has this type.
    public <T extends CapsuleBody> Optional<T> body(Class<T> type) {
        return type.isInstance(body) ? Optional.of(type.cast(body)) : Optional.empty();
    }

    /// A copy of the block, as it is stored and sent.
    public byte[] encoded() {
        return encoded.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Capsule that && id.equals(that.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return body.kind() + " " + id;
    }
}
