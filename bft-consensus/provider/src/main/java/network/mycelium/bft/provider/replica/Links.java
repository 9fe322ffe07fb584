package network.mycelium.bft.provider.replica;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.MessageCodec;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.rate.TokenBucket;
import network.mycelium.wire.Delimited;

/// The streams of an epoch: one to each peer and one from each. Validators have their places as numbers; who only looks
/// on gets the next free one when it is heard first.
///
/// A peer that asks too much is not answered, and one that sends more than this node takes in has to wait: see
/// [#MAX_PENDING] and [#QUERIES_PER_SECOND].
final class Links implements AutoCloseable {
    /// Of one peer, in KiB: messages that were read and not yet looked at.
    static final int MAX_PENDING = 8 << 10;
    /// Of one peer; further ones are dropped. A query costs its sender nothing, and a response may be a megabyte.
    private static final int QUERIES_PER_SECOND = 100;

    /// A block, or the blocks under one certificate.
    private static final int MAX_MESSAGE = 4 << 20;

    private static final int MAX_ONLOOKERS = 1_000;

    /// Told what came in; the action is to be run when it was looked at.
    interface Receiver {
        void receive(int from, Message message, Runnable done);
    }

    private final Host host;
    private final List<PeerId> validators;
    private final String protocol;
    private final Predicate<PeerId> admitted;
    private final Receiver receiver;
    private final Map<PeerId, Integer> numbers = new HashMap<>();
    private final Map<Integer, Outbox> outboxes = new ConcurrentHashMap<>();
    private final Map<PeerId, Stream> incoming = new ConcurrentHashMap<>();
    private final AutoCloseable offer;
    private Message last;
    private byte[] lastFrame;

    /// @param validators in the order of their places
    /// @param admitted who may look on
    /// @param receiver called by a thread for each peer
    Links(Host host, String epoch, List<PeerId> validators, Predicate<PeerId> admitted, Receiver receiver) {
        this.host = host;
        this.validators = validators;
        this.protocol = "/mycelium/bft/" + epoch + "/1.0.0";
        this.admitted = admitted;
        this.receiver = receiver;
        validators.forEach(this::number);
        this.offer = host.handle(protocol, this::read);
    }

    private int number(PeerId peer) {
        synchronized (numbers) {
            Integer known = numbers.get(peer);
            if (known != null) {
                return known;
            }
            int next = numbers.size();
            if (next >= validators.size() + MAX_ONLOOKERS) {
                throw new IllegalStateException(MAX_ONLOOKERS + " observers are already connected");
            }
            numbers.put(peer, next);
            outboxes.put(next, new Outbox(host, peer, protocol));
            return next;
        }
    }

    String protocol() {
        return protocol;
    }

    /// Sends when it can; never waits. One thread at a time.
    void send(int to, Message message) {
        // Most messages go to all.
        if (message != last) {
            last = message;
            lastFrame = Delimited.frame(MessageCodec.encode(message));
        }
        outboxes.get(to).send(lastFrame);
    }

    private void read(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        if (!validators.contains(peer) && !admitted.test(peer)) {
            throw new IOException(peer + " is not allowed to observe the validators");
        }
        int from = number(peer);
        Stream before = incoming.put(peer, stream);
        if (before != null) {
            before.reset();
        }
        try {
            read(from, stream.input());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            incoming.remove(peer, stream);
        }
    }

    private void read(int from, InputStream in) throws IOException, InterruptedException {
        var queries =
                new TokenBucket(QUERIES_PER_SECOND, 2 * QUERIES_PER_SECOND, TimeUnit.NANOSECONDS, System.nanoTime());
        var room = new Semaphore(MAX_PENDING);
        for (byte[] bytes = Delimited.readOrEnd(in, MAX_MESSAGE);
                bytes != null;
                bytes = Delimited.readOrEnd(in, MAX_MESSAGE)) {
            Message message;
            try {
                message = MessageCodec.decode(bytes);
            } catch (IllegalArgumentException e) {
                throw new IOException("validator %d sent an invalid message: %s".formatted(from, e.getMessage()), e);
            }
            boolean isQuery = message instanceof Message.Standing
                    || message instanceof Message.Fetch
                    || message instanceof Message.CatchUp;
            if (!isQuery || queries.tryTake(System.nanoTime())) {
                int size = 1 + (bytes.length >> 10);
                room.acquire(size);
                receiver.receive(from, message, () -> room.release(size));
            }
        }
    }

    @Override
    public void close() throws Exception {
        offer.close();
        incoming.values().forEach(Stream::reset);
        outboxes.values().forEach(Outbox::close);
    }
}
