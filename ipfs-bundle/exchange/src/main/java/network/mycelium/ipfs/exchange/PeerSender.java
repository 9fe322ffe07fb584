package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import network.mycelium.ipfs.core.bitswap.Message;
import network.mycelium.ipfs.core.bitswap.Payload;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;

/// Sends messages to one peer, one after the other, on a stream that is opened when it is needed and closed when it is
/// not. It never dials. Thread-safe.
final class PeerSender {
    /// Best first.
    static final List<String> PROTOCOLS = List.of("/ipfs/bitswap/1.2.0", "/ipfs/bitswap/1.1.0", "/ipfs/bitswap/1.0.0");

    private static final String OLDEST = PROTOCOLS.getLast();
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long IDLE = TimeUnit.SECONDS.toNanos(4);
    /// So that it is seen how fast a peer takes them.
    private static final int PIECE = 128 << 10;

    private final Host host;
    private final PeerId peer;
    private final ReentrantLock writing = new ReentrantLock();
    private volatile Stream stream;
    private volatile long used;

    PeerSender(Host host, PeerId peer) {
        this.host = host;
        this.peer = peer;
    }

    static boolean speaks(PeerInfo peer) {
        return PROTOCOLS.stream().anyMatch(peer.protocols()::contains);
    }

    /// @param progress told how many bytes the peer took
    void write(Message message, IntConsumer progress) throws IOException {
        writing.lock();
        try {
            if (stream != null) {
                try {
                    send(message, progress);
                    return;
                } catch (Libp2pException e) {
                    // The peer may have closed it since it was used last.
                    drop();
                }
            }
            stream = open();
            send(message, progress);
        } catch (IOException e) {
            drop();
            throw e;
        } finally {
            used = System.nanoTime();
            writing.unlock();
        }
    }

    private Stream open() throws IOException {
        Connection connection = host.connection(peer)
                .orElseThrow(() -> new Libp2pException(Kind.CLOSED, peer + " is not connected any more"));
        Optional<String> known = host.peer(peer)
                .flatMap(info ->
                        PROTOCOLS.stream().filter(info.protocols()::contains).findFirst());
        Stream opened = connection.open(known.map(one -> new String[] {one}).orElse(PROTOCOLS.toArray(String[]::new)));
        opened.timeout(PATIENCE);
        return opened;
    }

    private void send(Message message, IntConsumer progress) throws IOException {
        Stream to = stream;
        to.trafficClass(message.blocks().isEmpty() ? TrafficClass.DEFAULT : TrafficClass.BULK);
        for (byte[] piece : (to.protocol().equals(OLDEST) ? simple(message) : message).frame()) {
            for (int at = 0; at < piece.length; at += PIECE) {
                int length = Math.min(PIECE, piece.length - at);
                to.write(piece, at, length);
                progress.accept(length);
            }
        }
    }

    private static Message simple(Message message) {
        return new Message(
                message.wants(),
                message.full(),
                message.blocks().stream().map(Payload::withoutPrefix).toList(),
                List.of(),
                0);
    }

    /// Gives up what is being written, from another thread.
    void drop() {
        Stream old = stream;
        stream = null;
        if (old != null) {
            old.reset();
        }
    }

    /// @return whether there is no stream any more
    boolean closeIfIdle() {
        if (stream != null && System.nanoTime() - used > IDLE && writing.tryLock()) {
            try {
                Stream old = stream;
                stream = null;
                if (old != null) {
                    old.close();
                }
            } finally {
                writing.unlock();
            }
        }
        return stream == null && !writing.isLocked();
    }
}
