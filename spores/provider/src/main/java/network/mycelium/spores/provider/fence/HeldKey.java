package network.mycelium.spores.provider.fence;

import java.time.Duration;
import network.mycelium.spores.provider.client.RenewedSession;

/// The session behind a fence of this node. A session renews itself, so this one is closed when nobody asked for
/// another
/// term in time: its holder has lost the fence then, and another node may have it.
///
/// Thread-safe.
final class HeldKey implements AutoCloseable {
    private final RenewedSession session;
    private final long number;
    private final Duration term;
    private final Thread watch;
    private volatile long renewed = System.nanoTime();
    /// The longest term that a renewal may promise. Guarded by this, as is the next field.
    private Duration promise;

    private boolean replacing;

    private HeldKey(RenewedSession session, String name, long number, Duration term) {
        this.session = session;
        this.number = number;
        this.term = term;
        this.promise = term;
        this.watch = Thread.ofVirtual().name("fence " + name).unstarted(this::watch);
    }

    /// @param number of the grant
    static HeldKey of(RenewedSession session, String name, long number, Duration term) {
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

    RenewedSession session() {
        return session;
    }

    long number() {
        return number;
    }

    /// The term that a renewal may promise. A holder stops after two thirds of it. A partial term is shortened further,
    /// so that as much time remains for stopping as with the configured one.
    ///
    /// @param left how long the session lives
    synchronized Duration termWithin(Duration left, Duration configured) {
        if (left.compareTo(promise) >= 0) {
            return promise;
        }
        Duration usable = left.minus(configured.dividedBy(3));
        return Duration.ofNanos(Math.clamp(usable.toNanos() / 2 * 3, 0, left.toNanos()));
    }

    /// Whether the caller is to move the key to a session with another term, and then to call [#endReplacing]. The key
    /// may move even if that seems to fail, so no later renewal promises more than either session keeps.
    synchronized boolean beginReplacing(Duration next) {
        if (replacing || next.equals(promise) && next.equals(term)) {
            return false;
        }
        replacing = true;
        promise = next.compareTo(promise) < 0 ? next : promise;
        return true;
    }

    synchronized void endReplacing() {
        replacing = false;
        notifyAll();
    }

    synchronized void awaitReplacing() throws InterruptedException {
        while (replacing) {
            wait();
        }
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
