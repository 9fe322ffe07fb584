package network.mycelium.libp2p.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// The services that other bundles offer to this node, taken and given back in the order in which they came. What comes
/// before there is a node to take it waits. One that fails is told, and keeps none of the others back. Safe from any
/// thread.
final class Offers {
    private static final Logger LOG = System.getLogger(Offers.class.getName());

    private final CompletableFuture<Void> begun = new CompletableFuture<>();

    private record Offer(Class<?> as, Object service) {}

    private final Map<Offer, AutoCloseable> taken = new ConcurrentHashMap<>();
    /// Guarded by this.
    private CompletableFuture<Void> last = begun;

    /// There is a node now.
    void begin() {
        begun.complete(null);
    }

    /// Runs it after all that came before.
    synchronized void later(Runnable action) {
        last = last.thenRun(() -> {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                LOG.log(Level.ERROR, "a registered libp2p service cannot be used", e);
            }
        });
    }

    /// @param as what the service is used as; one object may be several things
    /// @param use takes the service into use; what it returns is closed when the service goes
    <T> void take(Class<T> as, T service, Supplier<AutoCloseable> use) {
        later(() -> taken.put(new Offer(as, service), use.get()));
    }

    <T> void giveBack(Class<T> as, T service) {
        later(() -> {
            AutoCloseable use = taken.remove(new Offer(as, service));
            if (use != null) {
                try {
                    use.close();
                } catch (Exception e) {
                    LOG.log(Level.WARNING, "withdrawing " + service + " failed", e);
                }
            }
        });
    }
}
