package network.mycelium.bft.core;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.NodeSignatures;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.core.keys.NodeKey;

/// Votes with true signatures. The seed of key n is n in four bytes, then 28 zeros.
public final class Votes {
    public static final Hash EPOCH = Hash.sha256(new byte[] {1});
    public static final Hash BLOCK = Hash.sha256(new byte[] {2});

    private Votes() {}

    public static NodeKey key(int number) {
        return new NodeKey(ByteBuffer.allocate(32).putInt(number).array());
    }

    public static NodeSignatures signatures(int validator) {
        return new NodeSignatures(key(validator + 1));
    }

    /// Validators with the keys from 1 on.
    public static Validators validators(int count) {
        return new Validators(
                EPOCH,
                IntStream.rangeClosed(1, count)
                        .mapToObj(number -> NodeSignatures.key(key(number)))
                        .toList());
    }

    public static Vote vote(int signer, Subject subject) {
        return new Vote(subject, signer, signatures(signer).sign(subject.signingInput(EPOCH)));
    }

    public static Certificate certificate(Subject subject, int... signers) {
        List<Vote> votes =
                IntStream.of(signers).mapToObj(signer -> vote(signer, subject)).toList();
        return new Certificate(subject, votes);
    }

    /// A Byzantine validator ignores these, and keeps voting although its journal lacks votes.
    public static boolean isReminder(Message message) {
        return message instanceof Message.Standing standing
                && standing.reminder().isPresent();
    }
}
