package network.mycelium.spores.provider.latent;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.spores.core.latent.Digest;
import network.mycelium.spores.core.latent.LatentMessage;
import network.mycelium.spores.core.latent.SignedRecord;
import network.mycelium.spores.core.latent.Spread;
import network.mycelium.spores.core.latent.UnverifiedRecord;
import network.mycelium.support.gossip.AntiEntropy;
import network.mycelium.support.gossip.AntiEntropy.Limits;
import network.mycelium.support.gossip.AntiEntropy.Result;
import network.mycelium.wire.Delimited;

/// Latent records on their way: news to three neighbours, and comparisons, each on a stream of its own. Thread-safe.
final class LatentExchange implements ProtocolHandler, AutoCloseable {
    static final String PROTOCOL = "/mycelium/latent/1.0.0";

    /// Of a message: versions of all records that a node keeps, or half a megabyte of records.
    private static final int MAX_MESSAGE = 1 << 20;
    /// Streams of one member that are answered at once; more are refused.
    private static final int MAX_STREAMS = 4;
    /// A queue has each author once, and `Exchange.tell` limits the size of a message.
    private static final Limits LIMITS = new Limits(Long.MAX_VALUE, Long.MAX_VALUE, 30);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /// What a home answered.
    ///
    /// @param homes further ones; none if they were not asked for
    record Answer(List<UnverifiedRecord> records, List<Digest.Entry> homes) {}

    private final Host host;
    private final Envelopes envelopes;
    private final Members members;
    private final KeptRecords records;
    private final AutoCloseable offer;
    private final Map<PeerId, Integer> answering = new HashMap<>();
    /// By receiver, whose records it is to be told.
    private final Map<PeerId, Set<PeerId>> waiting = new HashMap<>();
    private final AntiEntropy<PeerId, PeerId> gossip = new AntiEntropy<>("latent records", LIMITS, _ -> 1, this::send);

    /// @param keeps whether this node keeps records of others, so that they may tell and ask it
    LatentExchange(Host host, Envelopes envelopes, Members members, KeptRecords records, boolean keeps) {
        this.host = host;
        this.envelopes = envelopes;
        this.members = members;
        this.records = records;
        this.offer = keeps ? host.handle(PROTOCOL, this) : () -> {};
    }

    /// Members that are connected and keep latent records too.
    List<PeerId> neighbours() {
        return host.connections().stream()
                .map(Connection::peer)
                .distinct()
                .filter(peer -> host.peer(peer).filter(this::isNeighbour).isPresent())
                .toList();
    }

    boolean isNeighbour(PeerInfo peer) {
        return peer.protocols().contains(PROTOCOL) && members.test(peer.id());
    }

    /// Has news told to others at the next [#flush].
    synchronized void pass(SignedRecord news, PeerId from) {
        for (PeerId to : Spread.receivers(news, host.id(), from, neighbours())) {
            waiting.computeIfAbsent(to, peer -> new HashSet<>()).add(news.author());
        }
    }

    synchronized boolean hasNews() {
        return !waiting.isEmpty();
    }

    /// Sends the gathered updates in the background.
    synchronized void flush() {
        waiting.forEach(gossip::push);
        waiting.clear();
    }

    void flushAndWait(Duration timeout) throws InterruptedException {
        flush();
        gossip.awaitPushes(timeout);
    }

    private void send(PeerId to, List<PeerId> authors) throws IOException {
        List<UnverifiedRecord> told = records.exchange(exchange -> exchange.tell(authors, KeptRecords.now()));
        try (Stream stream = open(to)) {
            Delimited.write(stream, LatentMessage.of(told).toBytes());
        }
    }

    /// Tells one member what this node tells of itself, whenever it was said.
    synchronized void introduce(PeerId to) {
        waiting.computeIfAbsent(to, peer -> new HashSet<>()).add(host.id());
    }

    /// Asks a member who offers a service, connected or not.
    ///
    /// @param locations where to look for it, beside what is known
    /// @throws IllegalArgumentException if it answers nonsense, or with a digest that it did not sign
    Answer ask(PeerId home, List<Multiaddr> locations, LatentMessage question) throws IOException {
        try (Stream stream = host.connect(home, locations).open(PROTOCOL)) {
            stream.timeout(TIMEOUT);
            Delimited.write(stream, question.toBytes());
            LatentMessage answer = read(stream);
            return new Answer(
                    answer.records(),
                    answer.digest().length == 0 ? List.of() : Digest.open(answer.digest(), home, envelopes));
        }
    }

    /// Of the neighbours alone: of them this node knows that they answer questions, too.
    private byte[] digest() {
        return Digest.seal(
                neighbours().stream()
                        .flatMap(peer -> records.get(peer).stream())
                        .limit(Digest.MAX_HOMES)
                        .toList(),
                envelopes);
    }

    private Stream open(PeerId to) throws IOException {
        Connection connection =
                host.connection(to).orElseThrow(() -> new IOException(to + " is not connected any more"));
        Stream stream = connection.open(PROTOCOL);
        stream.timeout(TIMEOUT);
        return stream;
    }

    /// Compares with a neighbour until it has nothing new.
    ///
    /// @return whether they differed
    /// @throws IOException if it does not answer, or answers nonsense
    boolean compare(PeerId with) throws IOException {
        return gossip.sync(with, () -> compareOnce(with)) != Result.EQUAL;
    }

    private Result compareOnce(PeerId with) throws IOException {
        try (Stream stream = open(with)) {
            Delimited.write(
                    stream, records.exchange(exchange -> exchange.begin()).toBytes());
            LatentMessage second = read(stream);
            if (!second.isAboutSums()) {
                return Result.EQUAL;
            }
            LatentMessage third = records.exchange(exchange -> exchange.give(second, KeptRecords.now()));
            Delimited.write(stream, third.toBytes());
            return records.take(read(stream).records(), with) > 0 ? Result.UPDATED : Result.DIFFERENT;
        }
    }

    private static LatentMessage read(Stream stream) throws IOException {
        return LatentMessage.parse(Delimited.read(stream.input(), MAX_MESSAGE));
    }

    @Override
    public void handle(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        if (!members.test(peer)) {
            throw new IOException(peer + " is not a member with at least read-only access");
        }
        synchronized (answering) {
            if (answering.merge(peer, 1, Integer::sum) > MAX_STREAMS) {
                answering.merge(peer, -1, Integer::sum);
                throw new IOException("%s already has %d open streams for latent records".formatted(peer, MAX_STREAMS));
            }
        }
        try {
            stream.timeout(TIMEOUT);
            answer(stream);
        } catch (IllegalArgumentException e) {
            throw new IOException(peer + " sent invalid latent records", e);
        } finally {
            synchronized (answering) {
                answering.computeIfPresent(peer, (one, streams) -> streams > 1 ? streams - 1 : null);
            }
        }
    }

    private void answer(Stream stream) throws IOException {
        LatentMessage first = read(stream);
        if (!first.services().isEmpty()) {
            records.wasRead();
            LatentMessage answer = records.exchange(exchange -> exchange.serve(first, KeptRecords.now()));
            Delimited.write(stream, (first.wantsDigest() ? answer.with(digest()) : answer).toBytes());
            return;
        }
        records.take(first.records(), stream.peer());
        if (!first.isAboutSums()) {
            return;
        }
        LatentMessage second = records.exchange(exchange -> exchange.answer(first));
        Delimited.write(stream, second.toBytes());
        if (second.isAboutSums()) {
            LatentMessage third = read(stream);
            records.take(third.records(), stream.peer());
            Delimited.write(
                    stream,
                    records.exchange(exchange -> exchange.last(third, KeptRecords.now()))
                            .toBytes());
        }
    }

    @Override
    public void close() throws Exception {
        offer.close();
    }
}
