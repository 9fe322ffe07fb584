package network.mycelium.identity.provider;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.Place;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.identity.provider.presence.SwimStreams;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.wire.Delimited;
import network.mycelium.libp2p.core.wire.ProtoWriter;

/// A member that has proved its connection to another one, and is no honest node from then on. Of who lives it tells
/// that one what the test says, and it records what it is told. It ends with its node.
public final class HostilePresence {
    private static final byte[] TYPE = {};

    private final TestNode node;
    private final PeerId to;
    private final List<Alive> recorded = new CopyOnWriteArrayList<>();
    private final Stream stream;
    private long incarnation;

    HostilePresence(TestNode node, PeerId to) throws IOException {
        this.node = node;
        this.to = to;
        node.identity.deactivate();
        node.swarm.handle(SwimStreams.PROTOCOL, this::record);
        this.stream = node.swarm.connection(to).orElseThrow().open(SwimStreams.PROTOCOL);
    }

    private void record(Stream from) throws IOException {
        for (byte[] next; (next = Delimited.readOrEnd(from.input(), Codec.MAX_SIZE)) != null; ) {
            if (from.peer().equals(to) && Codec.decode(next) instanceof Message.News news) {
                recorded.addAll(news.alive());
            }
        }
    }

    public void tell(Message message) throws IOException {
        Delimited.write(stream, Codec.encode(message));
    }

    public void tell(Alive word) throws IOException {
        tell(new Message.News(List.of(word), List.of()));
    }

    /// Its own next word, which is newer than any that it said while it was honest.
    public Alive word(byte[] report) {
        byte[] told = new ProtoWriter().bytes(2, report).toBytes();
        byte[] hash = Alive.hash(told);
        var version = new Version(Long.MAX_VALUE, ++incarnation);
        byte[] signature = node.envelopes.seal(Alive.DOMAIN, TYPE, Alive.payload(version, hash));
        return new Alive(Place.of(node.swarm.id()), version, hash, Optional.of(told), signature);
    }

    /// Asks for the word of a member, with its report.
    public void ask(PeerId member) throws IOException {
        tell(new Message.Want(List.of(Place.of(member)), List.of()));
    }

    /// The words of a member that it was told so far, the oldest first.
    public List<Alive> recorded(PeerId member) {
        return recorded.stream()
                .filter(word -> word.place() == Place.of(member))
                .toList();
    }
}
