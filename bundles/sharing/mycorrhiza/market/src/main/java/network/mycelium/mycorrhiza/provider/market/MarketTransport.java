package network.mycelium.mycorrhiza.provider.market;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.MarketNode;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.node.command.Access;
import network.mycelium.node.metrics.Counter;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import network.mycelium.wire.RequestServer;

/// Carries the market's one-way messages. A request is a batch of messages, each after its length as a varint, and the
/// response is empty. Each recipient has its own queue and thread, so an unreachable member delays no other.
final class MarketTransport implements MarketPorts.Transport, AutoCloseable {
    static final String PROTOCOL = "/mycelium/market/1";

    private static final Logger LOG = System.getLogger(MarketTransport.class.getName());
    private static final int MAX_BATCH_BYTES = 2 * MarketNode.MAX_MESSAGE_BYTES;
    private static final int MAX_QUEUED_BYTES = 2 * MAX_BATCH_BYTES;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration LAST_MESSAGES = Duration.ofMillis(500);

    private static final class Outbox {
        final Queue<byte[]> frames = new ArrayDeque<>();
        int bytes;
    }

    private final Host host;
    private final Counter lost;
    private final RequestResponse<byte[], byte[]> rpc = new RequestResponse<>(
            PROTOCOL,
            TIMEOUT,
            new MessageCodec<>(MAX_BATCH_BYTES, bytes -> bytes, bytes -> bytes),
            new MessageCodec<>(0, bytes -> bytes, bytes -> bytes));
    private final ExecutorService senders = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("market-send").factory());
    /// The recipients that have a sender thread. Guarded by this.
    private final Map<PeerId, Outbox> outboxes = new HashMap<>();

    MarketTransport(Host host, Counter lost) {
        this.host = host;
        this.lost = lost;
    }

    /// Accepts the messages of guests, and of members with standard access.
    AutoCloseable serve(NetworkIdentity identity, BiConsumer<PeerId, byte[]> receiver) {
        RequestServer<byte[], byte[]> server = rpc.server((peer, batch) -> {
                    messages(batch).forEach(message -> receiver.accept(peer, message));
                    return new byte[0];
                })
                .limitStreamsPerPeer(4)
                .limitBuffers(4 * MAX_BATCH_BYTES, _ -> 0);
        return host.handle(PROTOCOL, stream -> {
            if (!identity.isGuest(stream.peer())) {
                identity.require(stream.peer(), Access.STANDARD);
            }
            server.handle(stream);
        });
    }

    private static List<byte[]> messages(byte[] batch) {
        List<byte[]> messages = new ArrayList<>();
        try {
            for (var in = new ByteArrayInputStream(batch); in.available() > 0; ) {
                byte[] message = Delimited.read(in, MarketNode.MAX_MESSAGE_BYTES);
                if (message.length == 0) {
                    throw new IOException("a message is empty");
                }
                messages.add(message);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("Invalid batch: " + e.getMessage(), e);
        }
        return messages;
    }

    @Override
    public synchronized void send(PeerId to, byte[] message) {
        if (senders.isShutdown()) {
            return;
        }
        Outbox outbox = outboxes.get(to);
        if (outbox == null) {
            outbox = new Outbox();
            outboxes.put(to, outbox);
            senders.execute(() -> drain(to));
        }
        byte[] frame = Delimited.frame(message);
        if (frame.length > MAX_BATCH_BYTES || outbox.bytes + frame.length > MAX_QUEUED_BYTES) {
            lost.add();
            return;
        }
        outbox.frames.add(frame);
        outbox.bytes += frame.length;
    }

    private void drain(PeerId to) {
        for (byte[] batch; (batch = nextBatch(to)).length > 0; ) {
            try {
                rpc.call(host, to, batch);
            } catch (IOException | RuntimeException e) {
                // The market repeats what is not acknowledged.
                lost.add();
                LOG.log(Level.DEBUG, "Cannot send market messages to {0}: {1}", to, e);
            }
        }
    }

    private synchronized byte[] nextBatch(PeerId to) {
        Outbox outbox = outboxes.get(to);
        var batch = new ByteArrayOutputStream();
        while (!Thread.currentThread().isInterrupted()
                && !outbox.frames.isEmpty()
                && batch.size() + outbox.frames.element().length <= MAX_BATCH_BYTES) {
            batch.writeBytes(outbox.frames.remove());
        }
        outbox.bytes -= batch.size();
        if (batch.size() == 0) {
            outboxes.remove(to);
        }
        return batch.toByteArray();
    }

    /// Gives queued messages a moment to leave, because they tell the other members that this node's grants ended.
    @Override
    public void close() throws InterruptedException {
        synchronized (this) {
            senders.shutdown();
        }
        if (!senders.awaitTermination(LAST_MESSAGES.toMillis(), TimeUnit.MILLISECONDS)) {
            senders.shutdownNow();
            senders.awaitTermination(LAST_MESSAGES.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
