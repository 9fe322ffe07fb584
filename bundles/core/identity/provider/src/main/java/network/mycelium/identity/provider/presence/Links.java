package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.PeerId;

/// A link to each member that is connected: one stream out, as long as the connection lives. Thread-safe.
final class Links implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Links.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// Told when a link is there, and when it ended; each on a thread of the link.
    interface Listener {
        void linked(PeerId peer);

        void unlinked(PeerId peer);

        /// A link could not be opened.
        void failed(PeerId peer);
    }

    private final String protocol;
    private final Listener listener;
    /// Guarded by this.
    private final Map<PeerId, Link> open = new HashMap<>();

    private final Set<PeerId> opening = new HashSet<>();
    private boolean closed;

    Links(String protocol, Listener listener) {
        this.protocol = protocol;
        this.listener = listener;
    }

    /// Opens one, unless it is there.
    synchronized void open(Connection connection) {
        PeerId peer = connection.peer();
        if (!closed && !open.containsKey(peer) && opening.add(peer)) {
            Thread.ofVirtual().name("presence " + peer).start(() -> keep(connection));
        }
    }

    private void keep(Connection connection) {
        PeerId peer = connection.peer();
        try (var link = new Link(connection.open(protocol))) {
            if (add(peer, link)) {
                listener.linked(peer);
                link.write();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the link with {0} ended: {1}", peer, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (remove(peer)) {
                listener.unlinked(peer);
            } else {
                listener.failed(peer);
            }
        }
    }

    private synchronized boolean add(PeerId peer, Link link) {
        if (!closed) {
            open.put(peer, link);
            notifyAll();
        }
        return !closed;
    }

    private synchronized boolean remove(PeerId peer) {
        opening.remove(peer);
        return open.remove(peer) != null;
    }

    synchronized Optional<Link> get(PeerId peer) {
        return Optional.ofNullable(open.get(peer));
    }

    /// Waits a while for the other direction of what a peer opened.
    synchronized void await(PeerId peer) throws IOException, InterruptedException {
        long until = System.nanoTime() + TIMEOUT.toNanos();
        while (!open.containsKey(peer)) {
            long left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
            if (left <= 0 || closed) {
                throw new IOException("There is no link to " + peer);
            }
            wait(left);
        }
    }

    /// The connection broke.
    void end(Connection connection) {
        get(connection.peer())
                .filter(link -> link.stream.connection().equals(connection))
                .ifPresent(Link::close);
    }

    @Override
    public void close() {
        List<Link> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(open.values());
            notifyAll();
        }
        all.forEach(Link::close);
    }
}
