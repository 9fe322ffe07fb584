package network.mycelium.capsules.core.format;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.cose.CoseSign1;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// Signs, encodes and verifies capsules.
///
/// A capsule has exactly one encoding, so nobody but its signer can give a signed body another CID.
public final class CapsuleCodec {
    /// How an Ed25519 peer id starts: an identity multihash around the protobuf message PublicKey.
    private static final byte[] ED25519_ID = {0x00, 0x24, 0x08, 0x01, 0x12, 0x20};

    private static final int KEY_BYTES = 32;
    private static final int SIGNATURE_BYTES = 64;
    /// The block up to the body: a map of two fields, and the key `body`.
    private static final int BODY_OFFSET = 6;
    /// The block after the body: the key `cose`, the head of its string, and a message of fixed length.
    private static final int TRAILER_BYTES = 5 + 2 + 116;
    /// The message after the key id: empty headers, no payload, and the signature with its head.
    private static final int AFTER_KEY_ID = 1 + 1 + 2 + SIGNATURE_BYTES;

    private CapsuleCodec() {}

    /// The CID of a dag-cbor block.
    public static Cid idOf(byte[] block) {
        return Cid.of(Multicodec.DAG_CBOR, Multihash.digest(Multicodec.SHA2_256, block));
    }

    /// The cache key of an action.
    public static Cid idOf(Action action) {
        return idOf(BodyCodec.encode(action));
    }

    /// Whether a CID has the codec and the hash function of a capsule.
    public static boolean isId(Cid cid) {
        return cid.codec() == Multicodec.DAG_CBOR.code()
                && cid.hash().code() == Multicodec.SHA2_256.code()
                && cid.hash().digest().length == 32;
    }

    /// The id that has this SHA-256 digest.
    public static Cid idOfDigest(byte[] digest) {
        return Cid.of(Multicodec.DAG_CBOR, new Multihash(Multicodec.SHA2_256.code(), digest));
    }

    /// Signs a body. The header's time is rounded down to milliseconds.
    ///
    /// @throws IllegalArgumentException if the capsule would be too large, or its parents are invalid
    public static Capsule sign(Envelopes signer, Capsule.Header header, CapsuleBody body) {
        checkParents(header.parents());
        Ipld fields = BodyCodec.write(body)
                .put("network", header.network())
                .put("time", header.time().toEpochMilli())
                .put("parents", header.parents(), Ipld.Link::new)
                .put("previous", header.previous())
                .build();
        byte[] payload = DagCbor.encode(fields);
        checkSize(BODY_OFFSET + payload.length + TRAILER_BYTES);
        byte[] headers = CoseSign1.eddsaHeaders(signer.self().bytes());
        byte[] cose = CoseSign1.encode(headers, Optional.empty(), signer.signCose(headers, payload));
        var block = new ByteArrayOutputStream(BODY_OFFSET + payload.length + TRAILER_BYTES);
        block.write(0xa2);
        block.writeBytes(DagCbor.encode(new Ipld.Text("body")));
        block.writeBytes(payload);
        block.writeBytes(DagCbor.encode(new Ipld.Text("cose")));
        block.writeBytes(DagCbor.encode(new Ipld.Bytes(cose)));
        byte[] encoded = block.toByteArray();
        var signed = new Capsule.Header(
                header.network(), header.time().truncatedTo(ChronoUnit.MILLIS), header.parents(), header.previous());
        return new Capsule(idOf(encoded), signer.self(), signed, body, encoded);
    }

    /// Decodes a capsule and checks its signature. It does not check who the signer is.
    ///
    /// @throws CapsuleException INVALID
    public static Capsule verify(byte[] encoded, SignatureCheck signatures) throws CapsuleException {
        Capsule capsule;
        try {
            capsule = decode(encoded);
        } catch (IllegalArgumentException e) {
            throw new CapsuleException(CapsuleException.Reason.INVALID, "Invalid capsule: " + e.getMessage() + ".", e);
        }
        CoseSign1.Verifier verifier = (algorithm, _, signed, signature) ->
                algorithm == CoseSign1.EDDSA && signatures.verify(capsule.signer(), signed, signature);
        if (!message(encoded).verifyDetached(payload(encoded), verifier)) {
            throw new CapsuleException(
                    CapsuleException.Reason.INVALID, "The signature of capsule %s is wrong.".formatted(capsule.id()));
        }
        return capsule;
    }

    /// Decodes a capsule without checking its signature, as for one that was verified before it was stored.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static Capsule decode(byte[] encoded) {
        checkSize(encoded.length);
        var block = new FieldReader("capsule", DagCbor.decode(encoded)).only("body", "cose");
        PeerId signer = signer(block.bytes("cose"));
        refuseFloats(block.get("body", Ipld.class));
        Capsule capsule = read(idOf(encoded), signer, block.nested("body"), encoded);
        checkParents(capsule.parents());
        return capsule;
    }

    /// Decodes a block that has passed [#decode] before. It neither hashes the block nor checks its form again.
    public static Capsule decodeStored(Cid id, byte[] encoded) {
        int end = encoded.length - AFTER_KEY_ID;
        PeerId signer = PeerId.parse(Arrays.copyOfRange(encoded, end - ED25519_ID.length - KEY_BYTES, end));
        return read(id, signer, new FieldReader("body", DagCbor.decode(payload(encoded))), encoded);
    }

    private static Capsule read(Cid id, PeerId signer, FieldReader body, byte[] encoded) {
        List<Cid> parents = body.list(
                "parents",
                link -> FieldReader.as(link, Ipld.Link.class, "a parent").cid());
        var header = new Capsule.Header(
                body.text("network"),
                Instant.ofEpochMilli(body.int64("time")),
                parents,
                body.optional("previous", body::cid));
        return new Capsule(id, signer, header, BodyCodec.read(body), encoded);
    }

    private static PeerId signer(byte[] cose) {
        CoseSign1 message = CoseSign1.parse(cose);
        byte[] id = message.keyId();
        byte[] signature = message.signature();
        boolean canonical = id.length == ED25519_ID.length + KEY_BYTES
                && Arrays.equals(id, 0, ED25519_ID.length, ED25519_ID, 0, ED25519_ID.length)
                && signature.length == SIGNATURE_BYTES
                && Arrays.equals(cose, CoseSign1.encode(CoseSign1.eddsaHeaders(id), Optional.empty(), signature));
        if (!canonical) {
            throw new IllegalArgumentException("expected a detached EdDSA signature whose key id is a peer id");
        }
        return PeerId.parse(id);
    }

    private static void checkSize(int bytes) {
        if (bytes > Capsule.MAX_BYTES) {
            throw new IllegalArgumentException("it has %d bytes; the limit is %d".formatted(bytes, Capsule.MAX_BYTES));
        }
    }

    private static void checkParents(List<Cid> parents) {
        if (!parents.stream().allMatch(CapsuleCodec::isId) || new HashSet<>(parents).size() < parents.size()) {
            throw new IllegalArgumentException("a parent is repeated, or is not the id of a capsule");
        }
    }

    private static void refuseFloats(Ipld value) {
        switch (value) {
            case Ipld.Real _ -> throw new IllegalArgumentException("the body contains a float");
            case Ipld.Items(List<Ipld> items) -> items.forEach(CapsuleCodec::refuseFloats);
            case Ipld.Fields(Map<String, Ipld> fields) -> fields.values().forEach(CapsuleCodec::refuseFloats);
            default -> {}
        }
    }

    private static byte[] payload(byte[] encoded) {
        return Arrays.copyOfRange(encoded, BODY_OFFSET, encoded.length - TRAILER_BYTES);
    }

    private static CoseSign1 message(byte[] encoded) {
        return CoseSign1.parse(Arrays.copyOfRange(encoded, encoded.length - TRAILER_BYTES + 7, encoded.length));
    }

    /// A capsule as a COSE_Sign1 message that contains the body. The signature is the capsule's own.
    public static byte[] toCose(Capsule capsule) {
        byte[] encoded = capsule.encoded();
        CoseSign1 message = message(encoded);
        return CoseSign1.encode(
                CoseSign1.eddsaHeaders(message.keyId()), Optional.of(payload(encoded)), message.signature());
    }

    /// The size of a capsule for limits on memory. An argument can take one byte in the block, but takes an object in
    /// the heap, so each entry of an action or a job counts 32 bytes more.
    public static long weight(Capsule capsule) {
        long entries = switch (capsule.body()) {
            case JobBody job -> entries(job.action()) + job.inputNames().size();
            case ResultBody result -> entries(result.action());
            case VersionBody _, CapsuleBody.Unknown _ -> 0;
        };
        return capsule.encoded().length + 32 * entries;
    }

    private static int entries(Action action) {
        return action.arguments().size()
                + action.environment().size()
                + action.inputs().size();
    }

    /// The raw Ed25519 key in a signer's peer id.
    public static byte[] publicKey(PeerId signer) {
        byte[] id = signer.bytes();
        return Arrays.copyOfRange(id, id.length - KEY_BYTES, id.length);
    }
}
