package network.mycelium.federation.provider.stream;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import network.mycelium.identity.NetworkIdentity;

/// Waits for a service that only a member has. The commands that use it are registered before it has started.
public final class StartingService {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private StartingService() {}

    /// @param service supplies null until it has started
    /// @throws network.mycelium.node.command.ServiceMissingException outside a network, or after the timeout
    public static <T> T await(NetworkIdentity identity, Supplier<T> service) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (service.get() == null
                && identity.network().isPresent()
                && System.nanoTime() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        return NetworkIdentity.needed(service.get());
    }
}
