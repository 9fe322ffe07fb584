package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.libp2p.PeerId;

/// Memory for messages in transit in one direction. When it is exhausted, a transfer slower than 64 KiB a second is
/// dropped. Thread-safe.
final class BufferBudget {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long LEAST_PACE = 64 << 10;
    private static final long PATIENCE = 30 * SECOND;
    private static final long LOOK_MILLIS = 200;

    /// One message.
    final class Reservation implements AutoCloseable {
        private final PeerId peer;
        private final long bytes;
        private final Runnable giveUp;
        private final long since = System.nanoTime();
        private final AtomicLong moved = new AtomicLong();

        private Reservation(PeerId peer, long bytes, Runnable giveUp) {
            this.peer = peer;
            this.bytes = bytes;
            this.giveUp = giveUp;
        }

        PeerId peer() {
            return peer;
        }

        /// So many bytes more came or went.
        void moved(int more) {
            moved.addAndGet(more);
        }

        private boolean isSlow(long now) {
            long age = now - since;
            return age > SECOND && moved.get() < (double) age / SECOND * LEAST_PACE;
        }

        @Override
        public void close() {
            free(this);
        }
    }

    private final long max;
    private final long ofPeer;
    private final Set<Reservation> places = new HashSet<>();
    private long used;

    /// @param ofPeer bytes of one peer, which may always have one message
    BufferBudget(long max, long ofPeer) {
        this.max = max;
        this.ofPeer = ofPeer;
    }

    synchronized boolean isFull() {
        return used >= max;
    }

    /// Takes it at once, whether there is room or not.
    ///
    /// @param giveUp ends the message, for there is no memory for one so slow
    synchronized Reservation take(PeerId peer, long bytes, Runnable giveUp) {
        var place = new Reservation(peer, bytes, giveUp);
        places.add(place);
        used += bytes;
        return place;
    }

    /// Waits until there is room.
    ///
    /// @throws IOException if there is none for half a minute
    synchronized Reservation await(PeerId peer, long bytes, Runnable giveUp) throws IOException {
        long deadline = System.nanoTime() + PATIENCE;
        while (used > 0 && used + bytes > max || ofPeer(peer) > 0 && ofPeer(peer) + bytes > ofPeer) {
            if (System.nanoTime() > deadline) {
                throw new IOException("there was no memory for a message of %d bytes from %s".formatted(bytes, peer));
            }
            try {
                wait(LOOK_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while a message waits for memory");
            }
            if (used + bytes > max) {
                var _ = evict();
            }
        }
        return take(peer, bytes, giveUp);
    }

    private long ofPeer(PeerId peer) {
        return places.stream()
                .filter(place -> place.peer.equals(peer))
                .mapToLong(place -> place.bytes)
                .sum();
    }

    /// Gives up the slowest, if it is slow.
    ///
    /// @return whose it was
    synchronized Optional<PeerId> evict() {
        long now = System.nanoTime();
        Optional<Reservation> slowest = places.stream()
                .filter(place -> place.isSlow(now))
                .min(Comparator.comparingLong(place -> place.moved.get()));
        slowest.ifPresent(place -> place.giveUp.run());
        return slowest.map(Reservation::peer);
    }

    private synchronized void free(Reservation place) {
        if (places.remove(place)) {
            used -= place.bytes;
            notifyAll();
        }
    }
}
