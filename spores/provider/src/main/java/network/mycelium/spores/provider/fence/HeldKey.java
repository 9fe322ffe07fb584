package network.mycelium.spores.provider.fence;

import java.time.Duration;
import network.mycelium.spores.Session;

/// The session behind a fence of this node. A session renews itself, so this one is closed when nobody asked for
/// another
/// term in time: its holder has lost the fence then, and another node may have it.
///
/// Thread-safe.
final class HeldKey implements AutoCloseable {
    private final Session session;
    private final long number;
    private final Duration term;
    private final Thread watch;
    private volatile long renewed = System.nanoTime();

    private HeldKey(Session session, String name, long number, Duration term) {
        this.session = session;
        this.number = number;
        this.term = term;
        this.watch = Thread.ofVirtual().name("fence " + name).unstarted(this::watch);
    }

    /// @param number of the grant
    static HeldKey of(Session session, String name, long number, Duration term) {
        var key = new HeldKey(session, name, number, term);
        key.watch.start();
        return key;
    }

    private void watch() {
        try {
            for (Duration left = term; left.isPositive(); left = term.minusNanos(System.nanoTime() - renewed)) {
                Thread.sleep(left);
            }
        } catch (InterruptedException e) {
            // Closed.
            return;
        }
        session.close();
    }

    Session session() {
        return session;
    }

    long number() {
        return number;
    }

    /// Its holder has another term from now.
    void renewed() {
        renewed = System.nanoTime();
    }

    @Override
    public void close() {
        watch.interrupt();
        session.close();
    }
}
