package network.mycelium.ram.provider;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingException;

/// Gives the fences of a network in one process. Each is held until it is closed.
final class FakeFencing implements Fencing {
    /// What a holder has of the shortest term that the settings allow.
    static final Duration SHORTEST = Duration.ofSeconds(4);

    final AtomicInteger released = new AtomicInteger();
    private final Map<String, Fence> held = new ConcurrentHashMap<>();
    /// For how long each is held, as its holder sees it.
    volatile Duration term = Duration.ofSeconds(10);

    @Override
    public Fence acquire(String name) throws FencingException {
        var fence = new Fence() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public long token() {
                return 1;
            }

            @Override
            public Duration left() {
                return held.get(name) == this ? term : Duration.ZERO;
            }

            @Override
            public CompletionStage<Void> ended() {
                return new CompletableFuture<>();
            }

            @Override
            public void close() {
                held.remove(name, this);
                released.incrementAndGet();
            }
        };
        if (held.putIfAbsent(name, fence) != null) {
            throw new FencingException(FencingException.Kind.HELD, name + " is held");
        }
        return fence;
    }

    @Override
    public Optional<Fence> held(String name) {
        return Optional.ofNullable(held.get(name));
    }

    @Override
    public String problem() {
        return "";
    }

    @Override
    public long epoch() {
        return 1;
    }
}
