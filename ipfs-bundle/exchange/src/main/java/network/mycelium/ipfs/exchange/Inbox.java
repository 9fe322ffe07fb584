package network.mycelium.ipfs.exchange;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import network.mycelium.ipfs.core.bitswap.Message;
import network.mycelium.ipfs.core.bitswap.MessageReader;
import network.mycelium.ipfs.core.bitswap.Payload;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// Reads the messages of peers from any number of streams, one message at a time. Thread-safe.
final class Inbox implements ProtocolHandler {
    private static final int MAX_STREAMS = 32;
    /// Of a peer that was asked for nothing, and has only wants to tell.
    private static final int MAX_UNASKED_STREAMS = 4;
    private static final int BUFFER = 4 << 10;
    /// Shorter messages need no place.
    private static final int SMALL = 8 << 10;
    /// What a message of a peer that was asked for nothing takes at most: its blocks are passed over.
    private static final int UNASKED = 1 << 20;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Downloads downloads;
    private final Uploads uploads;
    private final BufferBudget room = new BufferBudget(12 << 20, 4 << 20);
    private final Map<PeerId, Visitor> visitors = new ConcurrentHashMap<>();

    /// A peer with open streams. Its requests and unsolicited blocks are charged to a time budget. When that is
    /// used up, reading waits, which blocks the sender too.
    private static final class Visitor {
        private static final long WANT = TimeUnit.SECONDS.toNanos(1) / 20_000;
        private static final long UNASKED_BYTE = TimeUnit.SECONDS.toNanos(1) / (32 << 20);
        private static final long AT_ONCE = TimeUnit.SECONDS.toNanos(1) / 5;

        /// Changed under the lock of the map's entry.
        private final AtomicInteger streams = new AtomicInteger();

        private long paid = System.nanoTime();

        /// @return nanoseconds to wait before the next message is read
        synchronized long pay(int wants, int unasked) {
            long now = System.nanoTime();
            paid = Math.max(paid, now - AT_ONCE) + wants * WANT + unasked * UNASKED_BYTE;
            return paid - now;
        }
    }

    Inbox(Downloads downloads, Uploads uploads) {
        this.downloads = downloads;
        this.uploads = uploads;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        Visitor visitor = visitors.compute(peer, (id, known) -> {
            Visitor now = known == null ? new Visitor() : known;
            now.streams.incrementAndGet();
            return now;
        });
        try {
            int most = downloads.mayGive(peer) ? MAX_STREAMS : MAX_UNASKED_STREAMS;
            if (visitor.streams.get() > most) {
                throw new IOException("%s has %d streams of bitswap open already".formatted(peer, most));
            }
            read(stream, peer, visitor);
        } catch (IllegalArgumentException e) {
            throw new IOException("%s violated the bitswap protocol: %s".formatted(peer, e.getMessage()), e);
        } finally {
            visitors.computeIfPresent(peer, (id, known) -> known.streams.decrementAndGet() == 0 ? null : known);
        }
    }

    private void read(Stream stream, PeerId peer, Visitor visitor) throws IOException {
        var counted = new Counted(stream);
        var in = new BufferedInputStream(counted, BUFFER);
        stream.idle(true);
        for (int length; (length = Delimited.size(in, Message.MAX)) >= 0; ) {
            stream.idle(false);
            stream.timeout(PATIENCE);
            boolean asked = length <= SMALL || downloads.mayGive(peer);
            Message message;
            if (length <= SMALL) {
                message = MessageReader.read(in, length, true);
                take(peer, message);
            } else {
                try (var place = room.await(peer, asked ? length : Math.min(length, UNASKED), stream::reset)) {
                    counted.progress = bytes -> {
                        place.moved(bytes);
                        downloads.heard(peer, bytes);
                    };
                    message = MessageReader.read(in, length, asked);
                    take(peer, message);
                } finally {
                    counted.progress = bytes -> {};
                }
            }
            stream.idle(true);
            LockSupport.parkNanos(this, visitor.pay(message.wants().size(), asked ? 0 : length));
            stream.timeout(Duration.ZERO);
        }
    }

    private void take(PeerId peer, Message message) throws IOException {
        uploads.received(peer, message.wants(), message.full());
        downloads.received(peer, message.presences());
        for (Payload block : message.blocks()) {
            downloads.received(peer, block);
        }
    }

    /// Tells how many bytes come.
    private static final class Counted extends InputStream {
        private final Stream stream;
        private IntConsumer progress = bytes -> {};

        Counted(Stream stream) {
            this.stream = stream;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int n = stream.read(buffer, offset, length);
            progress.accept(Math.max(0, n));
            return n;
        }
    }
}
