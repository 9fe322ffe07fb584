package network.mycelium.bft.provider.bench;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.MessageCodec;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.bft.provider.replica.Outbox;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// A validator with a real key that proposes nothing, and in each view votes for two blocks, to give the view up and to
/// finalise it.
final class Liar {
    private static final int MAX_MESSAGE = 4 << 20;

    private final int place;
    private final Validators validators;
    private final Signatures signatures;
    private final List<Outbox> others;
    /// Not from `Seeds`, which prints to the stream that this process answers on.
    private final Random random = new Random(1);
    private final Set<Long> views = ConcurrentHashMap.newKeySet();

    /// @param peers all validators, in the order of their places
    Liar(Host host, int place, Validators validators, List<PeerId> peers, Signatures signatures) {
        this.place = place;
        this.validators = validators;
        this.signatures = signatures;
        String protocol = "/mycelium/bft/" + validators.epoch() + "/1.0.0";
        this.others = peers.stream()
                .filter(peer -> !peer.equals(host.id()))
                .map(peer -> new Outbox(host, peer, protocol))
                .toList();
        host.handle(protocol, this::hear);
    }

    private void hear(Stream stream) throws IOException {
        for (byte[] bytes; (bytes = Delimited.readOrEnd(stream.input(), MAX_MESSAGE)) != null; ) {
            Vote vote = switch (MessageCodec.decode(bytes)) {
                case Cast cast -> cast.vote();
                case Message.Propose proposal -> proposal.vote();
                default -> null;
            };
            if (vote != null && views.add(vote.subject().view())) {
                lie(vote.subject().view());
            }
        }
    }

    private void lie(long view) {
        for (Subject subject : List.of(
                new Subject(Kind.NOTARIZE, view, anything()),
                new Subject(Kind.NOTARIZE, view, anything()),
                Subject.nullify(view),
                new Subject(Kind.FINALIZE, view, anything()))) {
            var vote = new Vote(subject, place, signatures.sign(subject.signingInput(validators.epoch())));
            byte[] frame = Delimited.frame(MessageCodec.encode(new Cast(vote)));
            others.forEach(other -> other.send(frame));
        }
    }

    private Hash anything() {
        return new Hash(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
    }
}
