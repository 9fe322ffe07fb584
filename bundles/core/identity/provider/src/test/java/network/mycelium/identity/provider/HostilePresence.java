package network.mycelium.identity.provider;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.identity.provider.presence.SwimStreams;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;

/// A member that has proved its connection to another one, and is no honest node from then on. Of who lives it tells
/// that one what the test says, and it records what it is told. It ends with its node.
///
/// A node hears the stream that a member opened last. That may be one that this member began while it was honest, so
/// its own can be reset, and what was told on it is lost. Like an honest member it opens another one then.
public final class HostilePresence {
    private static final byte[] TYPE = {};
    /// A member that turns a second time goes on from its last word: others remember that.
    private static final AtomicLong INCARNATIONS = new AtomicLong();

    private final TestNode node;
    private final PeerId to;
    private final List<Alive> recorded = new CopyOnWriteArrayList<>();
    private Stream stream;

    HostilePresence(TestNode node, PeerId to) {
        this.node = node;
        this.to = to;
        node.identity.deactivate();
        node.swarm.handle(SwimStreams.PROTOCOL, this::record);
    }

    private void record(Stream from) throws IOException {
        for (byte[] next; (next = Delimited.readOrEnd(from.input(), Codec.MAX_SIZE)) != null; ) {
            if (from.peer().equals(to) && Codec.decode(next) instanceof Message.News news) {
                recorded.addAll(news.alive());
            }
        }
    }

    /// All on one stream: whoever has heard the last has heard the others.
    ///
    /// @throws IOException if that stream has ended; the next call opens another one
    public void tell(Message... messages) throws IOException {
        if (stream == null) {
            stream = node.swarm.connection(to).orElseThrow().open(SwimStreams.PROTOCOL);
        }
        try {
            for (Message message : messages) {
                Delimited.write(stream, Codec.encode(message));
            }
        } catch (IOException e) {
            stream.reset();
            stream = null;
            throw e;
        }
    }

    public void tell(Alive word) throws IOException {
        tell(news(word));
    }

    public static Message news(Alive word) {
        return new Message.News(List.of(word), List.of());
    }

    /// The question for the word of a member, with its report.
    public static Message want(PeerId member) {
        return new Message.Want(List.of(RingPosition.of(member)), List.of());
    }

    /// Tells them until the other one has dealt with them, and with all that it heard before: it gives back a word that
    /// came after them.
    public void tellUntilHeard(Message... messages) {
        Alive mark = word(new byte[] {1});
        List<Message> all = new ArrayList<>(List.of(messages));
        all.add(news(mark));
        all.add(want(node.swarm.id()));
        await().ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            tell(all.toArray(Message[]::new));
            return recorded(node.swarm.id()).stream()
                    .anyMatch(word -> word.version().equals(mark.version()));
        });
    }

    /// Its own next word, which is newer than any that it said before.
    public Alive word(byte[] report) {
        byte[] told = new ProtoWriter().bytes(2, report).toBytes();
        byte[] hash = Alive.hash(told);
        var version = new Version(Long.MAX_VALUE, INCARNATIONS.incrementAndGet());
        byte[] signature = node.envelopes.seal(Alive.DOMAIN, TYPE, Alive.payload(version, hash));
        return new Alive(RingPosition.of(node.swarm.id()), version, hash, Optional.of(told), signature);
    }

    /// The words of a member that it was told so far, the oldest first.
    public List<Alive> recorded(PeerId member) {
        return recorded.stream()
                .filter(word -> word.place() == RingPosition.of(member))
                .toList();
    }
}
