package network.mycelium.identity.provider.documents;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.store.Outcome;
import network.mycelium.identity.core.verify.Sender;

/// Takes documents of one sender into a store that nobody else uses yet, as fast as their signatures may be checked:
/// 200 a second.
public final class ThrottledIntake {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private ThrottledIntake() {}

    /// @param documents in the order in which they can be judged
    /// @throws IdentityException INVALID if they are forged, UNREACHABLE if it takes too long
    public static void take(DocumentStore store, List<byte[]> documents, String from, InstantSource clock)
            throws IdentityException {
        long until = System.nanoTime() + TIMEOUT.toNanos();
        for (byte[] document : documents) {
            Outcome outcome = store.offer(document, Sender.member(from), clock.millis());
            while (outcome instanceof Outcome.Wait(long milliseconds)) {
                if (System.nanoTime() > until) {
                    throw new IdentityException(
                            Kind.UNREACHABLE, "Verifying the received documents timed out; try again.");
                }
                LockSupport.parkNanos(Duration.ofMillis(milliseconds).toNanos());
                outcome = store.offer(document, Sender.member(from), clock.millis());
            }
            if (outcome instanceof Outcome.Disconnect(String why)) {
                throw new IdentityException(Kind.INVALID, "The received documents are forged: %s.".formatted(why));
            }
        }
    }
}
