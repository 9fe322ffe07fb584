package network.mycelium.bft.core.message;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Votes, certificates, evidence and blocks as bytes: `simplex.proto`.
public final class VoteCodec {
    private static final int SIGNATURE = 64;
    private static final int MAX_SIGNERS = 1_000;

    private VoteCodec() {}

    public static byte[] encode(Certificate certificate) {
        return certificate(certificate).toBytes();
    }

    /// @throws IllegalArgumentException if the bytes are no certificate; whether it holds is another question
    public static Certificate certificate(byte[] bytes) {
        return certificate(new ProtoReader(bytes));
    }

    public static byte[] encode(Evidence evidence) {
        return new ProtoWriter()
                .message(1, vote(evidence.first()))
                .message(2, vote(evidence.second()))
                .toBytes();
    }

    /// @throws IllegalArgumentException if the bytes are no evidence; whether it holds is another question
    public static Evidence evidence(byte[] bytes) {
        var in = new ProtoReader(bytes);
        Vote first = null;
        Vote second = null;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> first = vote(in.message());
                case 2 -> second = vote(in.message());
                default -> {}
            }
        }
        return new Evidence(present(first, "evidence", "two votes"), present(second, "evidence", "two votes"));
    }

    static <T> T present(T value, String message, String part) {
        if (value == null) {
            throw new IllegalArgumentException("a message '%s' lacks its %s".formatted(message, part));
        }
        return value;
    }

    private static ProtoWriter subject(Subject subject) {
        var out = new ProtoWriter();
        Fields.put(out, 1, subject.kind().ordinal());
        Fields.put(out, 2, subject.view());
        return subject.kind() == Kind.NULLIFY
                ? out
                : out.bytes(3, subject.block().bytes());
    }

    private static Subject subject(ProtoReader in) {
        long kind = 0;
        long view = 0;
        Hash block = Subject.NO_BLOCK;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> kind = in.varint();
                case 2 -> view = Fields.time(in);
                case 3 -> block = Hash.of(in.bytes());
                default -> {}
            }
        }
        if (kind < 0 || kind >= Kind.values().length) {
            throw new IllegalArgumentException("a vote is of the unknown kind " + kind);
        }
        return new Subject(Kind.values()[(int) kind], view, block);
    }

    static ProtoWriter vote(Vote vote) {
        var out = new ProtoWriter().message(1, subject(vote.subject()));
        Fields.put(out, 2, vote.signer());
        return out.bytes(3, vote.signature());
    }

    static Vote vote(ProtoReader in) {
        Subject subject = null;
        int signer = 0;
        byte[] signature = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> subject = subject(in.message());
                case 2 -> signer = signer(in);
                case 3 -> signature = signature(in);
                default -> {}
            }
        }
        return new Vote(present(subject, "vote", "subject"), signer, signature);
    }

    private static int signer(ProtoReader in) {
        long signer = in.varint();
        if (signer < 0 || signer >= MAX_SIGNERS) {
            throw new IllegalArgumentException("there is no validator " + signer);
        }
        return (int) signer;
    }

    private static byte[] signature(ProtoReader in) {
        if (in.length() != SIGNATURE) {
            throw new IllegalArgumentException("a signature has 64 bytes, not " + in.length());
        }
        return in.bytes();
    }

    static ProtoWriter certificate(Certificate certificate) {
        ProtoWriter out = new ProtoWriter().message(1, subject(certificate.subject()));
        for (Vote vote : certificate.votes()) {
            var signature = new ProtoWriter();
            Fields.put(signature, 1, vote.signer());
            out.message(2, signature.bytes(2, vote.signature()));
        }
        return out;
    }

    static Certificate certificate(ProtoReader in) {
        Subject subject = null;
        List<Vote> votes = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> subject = subject(in.message());
                case 2 -> votes.add(signed(in.message(), present(subject, "certificate", "subject")));
                default -> {}
            }
        }
        return new Certificate(present(subject, "certificate", "subject"), votes);
    }

    private static Vote signed(ProtoReader in, Subject subject) {
        int signer = 0;
        byte[] signature = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> signer = signer(in);
                case 2 -> signature = signature(in);
                default -> {}
            }
        }
        return new Vote(subject, signer, signature);
    }

    static ProtoWriter block(Block block) {
        var out = new ProtoWriter();
        Fields.put(out, 1, block.height());
        Fields.put(out, 2, block.view());
        Fields.put(out, 3, block.parentView());
        out.bytes(4, block.parent().bytes()).bytes(5, block.root().bytes());
        Fields.put(out, 6, block.payload());
        return out;
    }

    static Block block(ProtoReader in) {
        long height = 0;
        long view = 0;
        long parentView = 0;
        Hash parent = null;
        Hash root = null;
        byte[] payload = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> height = Fields.time(in);
                case 2 -> view = Fields.time(in);
                case 3 -> parentView = Fields.time(in);
                case 4 -> parent = Hash.of(in.bytes());
                case 5 -> root = Hash.of(in.bytes());
                case 6 -> payload = in.bytes();
                default -> {}
            }
        }
        return new Block(
                height, view, parentView, present(parent, "block", "parent"), present(root, "block", "root"), payload);
    }
}
