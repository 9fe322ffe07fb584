package network.mycelium.bft.provider;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.MessageCodec;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.wire.Delimited;

/// Has a validator's real key, and says to the others by the real protocol what no honest one says: two blocks for one
/// view, a vote to give a view up and one to finalise it, votes of another epoch, with false signatures, in the name of
/// others, and what is no message.
final class LyingValidator implements AutoCloseable {
    private final int place;
    private final MemoryHost host;
    private final Hash epoch;
    private final List<PeerId> others;
    private final Random random = new Random(1);
    private long view;

    LyingValidator(TestNodes nodes, int number) {
        this.place = number - 1;
        this.host = nodes.host(number);
        var present = nodes.get(1).present().orElseThrow();
        this.epoch = Hash.of(HexFormat.of().parseHex(present.charter()));
        this.others = present.validators().stream()
                .filter(peer -> !peer.equals(host.id()))
                .toList();
    }

    private Vote vote(Subject subject, Hash in, int signer) {
        return new Vote(subject, signer, Votes.signatures(place).sign(subject.signingInput(in)));
    }

    private Hash anything() {
        byte[] bytes = new byte[Hash.SIZE];
        random.nextBytes(bytes);
        return Hash.of(bytes);
    }

    /// About the next views.
    void speak() {
        for (PeerId peer : others) {
            for (int kind = 0; kind < 4; kind++) {
                try (Stream stream = host.open(peer, "/mycelium/bft/" + epoch + "/1.0.0")) {
                    lie(stream, kind);
                } catch (IOException e) {
                    // It was found out on this stream.
                    System.out.println(peer + " hangs up: " + e.getMessage());
                }
            }
        }
        view += 3;
    }

    private void lie(Stream stream, int kind) throws IOException {
        for (long next = view + 1; next <= view + 8; next++) {
            switch (kind) {
                case 0 -> {
                    say(stream, vote(new Subject(Kind.NOTARIZE, next, anything()), epoch, place));
                    say(stream, vote(new Subject(Kind.NOTARIZE, next, anything()), epoch, place));
                }
                case 1 -> {
                    say(stream, vote(Subject.nullify(next), epoch, place));
                    say(stream, vote(new Subject(Kind.FINALIZE, next, anything()), epoch, place));
                }
                case 2 -> {
                    say(stream, vote(Subject.nullify(next), anything(), place));
                    say(stream, new Vote(Subject.nullify(next), place, new byte[64]));
                    say(stream, vote(Subject.nullify(next), epoch, 0));
                }
                default -> Delimited.write(stream, anything().bytes());
            }
        }
    }

    private static void say(Stream stream, Vote vote) throws IOException {
        Delimited.write(stream, MessageCodec.encode(new Message.Cast(vote)));
    }

    @Override
    public void close() throws Exception {
        host.close();
    }
}
