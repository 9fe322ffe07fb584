package network.mycelium.bft.core.message;

import static network.mycelium.support.protobuf.ProtoValues.bounded;
import static network.mycelium.support.protobuf.ProtoValues.constant;
import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Parser;
import java.util.List;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.proto.Wire;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.support.protobuf.StrictParser;

/// Votes, certificates, evidence and blocks as bytes: `simplex.proto`.
public final class VoteCodec {
    private static final int SIGNATURE = 64;
    private static final int MAX_SIGNERS = 1_000;
    /// More valid blocks do not fit into a message. Millions of empty ones do, and would fill the heap.
    private static final int MAX_BLOCKS = 1 << 18;

    private static final StrictParser<Wire.Certificate> CERTIFICATES =
            parser(Wire.Certificate.getDescriptor(), Wire.Certificate.parser());
    private static final StrictParser<Wire.Evidence> EVIDENCE =
            new StrictParser<>(Wire.Evidence.getDescriptor(), Wire.Evidence.parser());

    private VoteCodec() {}

    /// For a message that may contain certificates or blocks.
    static <M extends com.google.protobuf.Message> StrictParser<M> parser(Descriptor type, Parser<M> parser) {
        return new StrictParser<>(type, parser)
                .limit(Wire.Certificate.getDescriptor(), "signature", MAX_SIGNERS)
                .limit(Wire.Decided.getDescriptor(), "block", MAX_BLOCKS);
    }

    public static byte[] encode(Certificate certificate) {
        return toWire(certificate).toByteArray();
    }

    /// @throws IllegalArgumentException if the bytes are no certificate; whether it holds is another question
    public static Certificate certificate(byte[] bytes) {
        return certificate(CERTIFICATES.parse(bytes));
    }

    public static byte[] encode(Evidence evidence) {
        return Wire.Evidence.newBuilder()
                .setFirst(toWire(evidence.first()))
                .setSecond(toWire(evidence.second()))
                .build()
                .toByteArray();
    }

    /// @throws IllegalArgumentException if the bytes are no evidence; whether it holds is another question
    public static Evidence evidence(byte[] bytes) {
        Wire.Evidence in = EVIDENCE.parse(bytes);
        return new Evidence(vote(in.getFirst()), vote(in.getSecond()));
    }

    private static Wire.Subject toWire(Subject subject) {
        var out =
                Wire.Subject.newBuilder().setKindValue(subject.kind().ordinal()).setView(subject.view());
        if (subject.kind() != Kind.NULLIFY) {
            out.setBlock(toWire(subject.block()));
        }
        return out.build();
    }

    private static Subject subject(Wire.Subject in) {
        Hash block = in.getBlock().isEmpty() ? Subject.NO_BLOCK : hash("block", in.getBlock());
        return new Subject(constant("kind of vote", Kind.values(), in.getKindValue()), in.getView(), block);
    }

    static Wire.Vote toWire(Vote vote) {
        return Wire.Vote.newBuilder()
                .setSubject(toWire(vote.subject()))
                .setSigner(vote.signer())
                .setSignature(ByteString.copyFrom(vote.signature()))
                .build();
    }

    static Vote vote(Wire.Vote in) {
        require(in.hasSubject(), "vote");
        return vote(subject(in.getSubject()), in.getSigner(), in.getSignature());
    }

    private static Vote vote(Subject subject, int signer, ByteString signature) {
        if (signature.size() != SIGNATURE) {
            throw new IllegalArgumentException("a signature has 64 bytes, not " + signature.size());
        }
        return new Vote(subject, (int) bounded("validator", signer, MAX_SIGNERS - 1), signature.toByteArray());
    }

    static Wire.Certificate toWire(Certificate certificate) {
        var out = Wire.Certificate.newBuilder().setSubject(toWire(certificate.subject()));
        for (Vote vote : certificate.votes()) {
            out.addSignatureBuilder().setSigner(vote.signer()).setSignature(ByteString.copyFrom(vote.signature()));
        }
        return out.build();
    }

    static Certificate certificate(Wire.Certificate in) {
        require(in.hasSubject(), "certificate");
        Subject subject = subject(in.getSubject());
        List<Vote> votes = in.getSignatureList().stream()
                .map(signed -> vote(subject, signed.getSigner(), signed.getSignature()))
                .toList();
        return new Certificate(subject, votes);
    }

    static Wire.Block toWire(Block block) {
        return Wire.Block.newBuilder()
                .setHeight(block.height())
                .setView(block.view())
                .setParentView(block.parentView())
                .setParent(toWire(block.parent()))
                .setRoot(toWire(block.root()))
                .setPayload(ByteString.copyFrom(block.payload()))
                .build();
    }

    static Block block(Wire.Block in) {
        return new Block(
                nonNegative("height", in.getHeight()),
                nonNegative("view", in.getView()),
                nonNegative("parent view", in.getParentView()),
                hash("block", in.getParent()),
                hash("block", in.getRoot()),
                in.getPayload().toByteArray());
    }

    static ByteString toWire(Hash hash) {
        return ByteString.copyFrom(hash.bytes());
    }

    static Hash hash(String part, ByteString bytes) {
        require(!bytes.isEmpty(), part);
        return Hash.of(bytes.toByteArray());
    }

    /// An absent part reads as an empty one, so each is recognized by a field that it always has.
    private static void require(boolean isPresent, String part) {
        if (!isPresent) {
            throw new IllegalArgumentException("a message lacks its %s, or has an incomplete one".formatted(part));
        }
    }
}
