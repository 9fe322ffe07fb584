package network.mycelium.identity.provider.statements;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.support.deadline.ProgressDeadline;

/// Whether this node has synced with another member since its start. It signs nothing before that: a node restored from
/// a backup has forgotten attempts and sequence numbers, and its earlier statements would outrank its new ones.
/// Thread-safe.
public final class FirstSync {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The further wait of a node that is connected to a member, so that the sync is under way.
    private static final Duration UNDER_WAY = Duration.ofSeconds(50);

    private final CountDownLatch done = new CountDownLatch(1);
    private final BooleanSupplier connected;

    /// @param connected whether this node has a connection to a member
    public FirstSync(BooleanSupplier connected) {
        this.connected = connected;
    }

    /// Called after a sync, or if there is no other member to sync with.
    public void complete() {
        done.countDown();
    }

    public boolean isDone() {
        return done.getCount() == 0;
    }

    /// @throws IdentityException STATE after ten seconds without a connection, or after a minute
    public void await() throws IdentityException {
        await(TIMEOUT);
    }

    /// @param timeout for a connection to a member
    public void await(Duration timeout) throws IdentityException {
        try {
            if (!ProgressDeadline.after(timeout).await(done::await)
                    && !(connected.getAsBoolean()
                            && ProgressDeadline.after(UNDER_WAY).await(done::await))) {
                throw new IdentityException(
                        Kind.STATE,
                        "This node has not synced with another member since it started, so it refuses"
                                + " changes. Connect it to a member, or run `network alone` if all others are gone.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IdentityException(Kind.STATE, "The thread was interrupted", e);
        }
    }
}
