package network.mycelium.mycorrhiza.provider.mesh.info;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;

/// Stores the packets that are addressed to this node, and passes each to its handlers once. Thread-safe.
final class Inbox implements AutoCloseable {
    static final Duration HANDLER_TIMEOUT = Duration.ofSeconds(30);

    private static final Logger LOG = System.getLogger(Inbox.class.getName());

    private final PacketStore store;
    private final Consumer<String> faults;
    private final SerialWorker writer;
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private volatile String storeFailure = "";

    interface Handler {
        void handle(SignedPacket packet, List<PeerId> path) throws Exception;
    }

    private record Subscription(Set<String> types, Handler handler, SerialWorker worker) {}

    Inbox(PacketStore store, Consumer<String> faults) {
        this.store = store;
        this.faults = faults;
        writer = new SerialWorker("store", HANDLER_TIMEOUT, faults);
    }

    /// @param types empty for all
    /// @return removes the handler
    Runnable subscribe(String name, Set<String> types, Duration timeout, Handler handler) {
        var subscription = new Subscription(types, handler, new SerialWorker(name, timeout, faults));
        subscriptions.add(subscription);
        return () -> {
            subscriptions.remove(subscription);
            subscription.worker().close();
        };
    }

    /// Does not block.
    ///
    /// @return false if the queue is full
    boolean offer(SignedPacket packet, List<PeerId> path) {
        return writer.offer(packet.information().priority(), () -> {
            // The sender may have stored its own packet, whose path is empty.
            if (store(packet, path) || path.isEmpty()) {
                dispatch(packet, path);
            }
        });
    }

    /// @return whether the packet is valid and new. The store knows packets from before a restart, the router not
    boolean store(SignedPacket packet, List<PeerId> path) {
        PacketIndex index = PacketIndex.PLAIN;
        String problem = "";
        try {
            index = PacketIndex.of(packet.toPacket(path));
        } catch (IllegalArgumentException e) {
            problem = "Invalid payload: " + e.getMessage();
        }
        try {
            boolean added = store.add(packet, path, Instant.now(), index, problem);
            storeFailure = "";
            return added && problem.isEmpty();
        } catch (RuntimeException e) {
            LOG.log(storeFailure.isEmpty() ? Level.WARNING : Level.DEBUG, "a packet was not stored", e);
            storeFailure = String.valueOf(e.getMessage());
            return problem.isEmpty();
        }
    }

    private void dispatch(SignedPacket packet, List<PeerId> path) {
        for (Subscription one : subscriptions) {
            if (one.types().isEmpty()
                    || one.types().contains(packet.information().type())) {
                one.worker()
                        .offer(
                                packet.information().priority(),
                                () -> one.handler().handle(packet, path));
            }
        }
    }

    /// The types that handlers have subscribed to by name.
    Stream<String> types() {
        return subscriptions.stream().flatMap(one -> one.types().stream());
    }

    /// Why the last packet was not stored; empty if it was.
    String storeFailure() {
        return storeFailure;
    }

    List<String> stuckHandlers() {
        return Stream.concat(Stream.of(writer), subscriptions.stream().map(Subscription::worker))
                .filter(SerialWorker::isStuck)
                .map(SerialWorker::name)
                .toList();
    }

    /// Stores the queued packets first, because their senders have an acknowledgement.
    @Override
    public void close() {
        try {
            writer.awaitIdle(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        writer.close();
        subscriptions.forEach(one -> one.worker().close());
    }
}
