package network.mycelium.containers.provider.machine;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingException;

/// The fences of a network, each held until it is closed or taken away.
final class Fences {
    /// As each holder sees it.
    volatile Duration left = Duration.ofSeconds(10);
    /// Guarded by this, as all below.
    private final Map<String, Held> all = new HashMap<>();

    private long tokens;

    /// What a node that is dead has had ends.
    synchronized void end(String name) {
        all.remove(name);
    }

    synchronized String holder(String name) {
        return Optional.ofNullable(all.get(name)).map(held -> held.node).orElse("");
    }

    /// As one node has them.
    Fencing of(String node) {
        return new Fencing() {
            @Override
            public Fence acquire(String name) throws FencingException {
                synchronized (Fences.this) {
                    if (all.containsKey(name)) {
                        throw new FencingException(FencingException.Kind.HELD, name + " is held");
                    }
                    tokens++;
                    var held = new Held(node, name, tokens);
                    all.put(name, held);
                    return held;
                }
            }

            @Override
            public Optional<Fence> held(String name) {
                synchronized (Fences.this) {
                    return Optional.<Fence>ofNullable(all.get(name))
                            .filter(fence -> holder(name).equals(node));
                }
            }

            @Override
            public String problem() {
                return "";
            }

            @Override
            public long epoch() {
                return 1;
            }
        };
    }

    private final class Held implements Fence {
        private final String node;
        private final String name;
        private final long token;

        Held(String node, String name, long token) {
            this.node = node;
            this.name = name;
            this.token = token;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public long token() {
            return token;
        }

        @Override
        public Duration left() {
            synchronized (Fences.this) {
                return all.get(name) == this ? left : Duration.ZERO;
            }
        }

        @Override
        public CompletionStage<Void> ended() {
            return new CompletableFuture<>();
        }

        @Override
        public void close() {
            synchronized (Fences.this) {
                all.remove(name, this);
            }
        }
    }
}
