package network.mycelium.support.gossip;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/// Spreads records that members sign. [#push] sends updates without retry, and [#sync] repairs what the pushes missed.
/// The caller stores and verifies the records, selects the peers, and defines the messages. Thread-safe.
///
/// @param <P> a peer
/// @param <U> an update: a record, or the key by which the sender looks it up
public final class AntiEntropy<P, U> {
    /// Sends one message. Calls for one peer never overlap.
    public interface Sender<P, U> {
        void send(P peer, List<U> updates) throws IOException;
    }

    /// One exchange with a peer. It throws [IllegalArgumentException] if the peer's data is invalid.
    public interface Round {
        Result run() throws IOException;
    }

    /// What a sync found. `DIFFERENT` means that the peer's records differ, but none was new to this node.
    public enum Result {
        EQUAL,
        DIFFERENT,
        UPDATED
    }

    /// @param queued the size of a peer's queue from which further updates are dropped
    /// @param message the size of the updates in one message; a larger update is sent alone
    /// @param rounds the most rounds of one sync
    public record Limits(long queued, long message, int rounds) {}

    private final String name;
    private final Limits limits;
    private final ToIntFunction<U> size;
    private final Sender<P, U> sender;
    /// A peer has an entry while its thread runs.
    private final Map<P, Queue> queues = new HashMap<>();

    private final class Queue {
        private final Set<U> updates = new LinkedHashSet<>();
        private long total;

        Queue add(Collection<U> more) {
            for (U update : more) {
                total += updates.add(update) ? size.applyAsInt(update) : 0;
            }
            return this;
        }
    }

    /// @param name of the records, for threads and messages
    /// @param size of an update, in the unit of the limits
    public AntiEntropy(String name, Limits limits, ToIntFunction<U> size, Sender<P, U> sender) {
        this.name = name;
        this.limits = limits;
        this.size = size;
        this.sender = sender;
    }

    /// Sends updates in the background. An update that is already queued for the peer is sent once.
    public synchronized void push(P peer, Collection<U> updates) {
        Queue queue = queues.get(peer);
        if (queue == null && !updates.isEmpty()) {
            queues.put(peer, new Queue().add(updates));
            Thread.ofVirtual().name(name + " to " + peer).start(() -> drain(peer));
        } else if (queue != null && queue.total < limits.queued()) {
            queue.add(updates);
        }
    }

    private void drain(P peer) {
        for (Set<U> updates = take(peer); !updates.isEmpty(); updates = take(peer)) {
            try {
                send(peer, updates);
            } catch (IOException | RuntimeException e) {
                Level level = e instanceof IOException ? Level.DEBUG : Level.WARNING;
                System.getLogger(AntiEntropy.class.getName())
                        .log(level, "{0} receives {1} with the next sync, because a push failed: {2}", peer, name, e);
            }
        }
    }

    private synchronized Set<U> take(P peer) {
        Set<U> updates = queues.put(peer, new Queue()).updates;
        if (updates.isEmpty()) {
            queues.remove(peer);
            notifyAll();
        }
        return updates;
    }

    private void send(P peer, Set<U> updates) throws IOException {
        List<U> message = new ArrayList<>();
        long total = 0;
        for (U update : updates) {
            if (!message.isEmpty() && total + size.applyAsInt(update) > limits.message()) {
                sender.send(peer, message);
                message = new ArrayList<>();
                total = 0;
            }
            message.add(update);
            total += size.applyAsInt(update);
        }
        sender.send(peer, message);
    }

    /// Waits until every push has ended, or until the timeout.
    public synchronized void awaitPushes(Duration timeout) throws InterruptedException {
        long until = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); left > 0 && !queues.isEmpty(); left = until - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    /// Repeats a round while it brings new records.
    ///
    /// @return `UPDATED` if any round did
    /// @throws IOException if the peer does not respond, or sends invalid data
    public Result sync(P peer, Round round) throws IOException {
        try {
            Result first = round.run();
            Result last = first;
            for (int rounds = 1; rounds < limits.rounds() && last == Result.UPDATED; rounds++) {
                last = round.run();
            }
            return first;
        } catch (IllegalArgumentException e) {
            throw new IOException("%s sent invalid %s: %s".formatted(peer, name, e.getMessage()), e);
        }
    }
}
