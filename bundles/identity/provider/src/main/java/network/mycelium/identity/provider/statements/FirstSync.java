package network.mycelium.identity.provider.statements;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;

/// Whether this node has synced with another member since its start. It signs nothing before that: a node restored from
/// a backup has forgotten attempts and sequence numbers, and its earlier statements would outrank its new ones.
/// Thread-safe.
public final class FirstSync {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final CountDownLatch done = new CountDownLatch(1);

    /// Called after a sync, or if there is no other member to sync with.
    public void complete() {
        done.countDown();
    }

    public boolean isDone() {
        return done.getCount() == 0;
    }

    /// @throws IdentityException STATE after ten seconds
    public void await() throws IdentityException {
        await(TIMEOUT);
    }

    public void await(Duration timeout) throws IdentityException {
        try {
            if (!done.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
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
