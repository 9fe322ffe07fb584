package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;

/// Keeps a session with every bridge of the partners that has an address. For the thread that updates the bridge.
final class PartnerDialer implements AutoCloseable {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(10));

    private record Target(PartnerLink link, BridgeEntry bridge) {}

    private final Handshake handshake;
    private final Timing timing;
    private final Map<Target, ControlLoop> loops = new HashMap<>();

    PartnerDialer(Handshake handshake, Timing timing) {
        this.handshake = handshake;
        this.timing = timing;
    }

    void update(Collection<PartnerLink> links) {
        Set<Target> wanted = new HashSet<>();
        for (PartnerLink link : links) {
            link.bridges().stream()
                    .filter(bridge ->
                            link.stop().isEmpty() && !bridge.addresses().isEmpty())
                    .forEach(bridge -> wanted.add(new Target(link, bridge)));
        }
        wanted.forEach(target -> loops.computeIfAbsent(target, this::start));
        // A loop that runs a session stays until that ends: a new address is no reason to interrupt it.
        loops.entrySet().removeIf(entry -> {
            Target target = entry.getKey();
            boolean obsolete = !wanted.contains(target) && !isConnected(target);
            if (obsolete) {
                entry.getValue().cancel();
            }
            return obsolete;
        });
    }

    private static boolean isConnected(Target target) {
        return target.link().sessions().stream()
                .anyMatch(session -> session.peer().equals(target.bridge().key()));
    }

    private ControlLoop start(Target target) {
        var failures = new AtomicInteger();
        return ControlLoop.adaptive("federation-dialer", BACKOFF.max(), () -> attempt(target, failures))
                .start();
    }

    private Duration attempt(Target target, AtomicInteger failures) {
        if (isConnected(target)) {
            failures.set(0);
            return timing.heartbeat();
        }
        long start = System.nanoTime();
        try {
            handshake.dial(target.link(), target.bridge());
            if (System.nanoTime() - start > timing.dead().toNanos()) {
                failures.set(0);
            }
        } catch (IOException e) {
            target.link().failed(target.bridge().key(), e);
        }
        return BACKOFF.delay(failures.getAndUpdate(count -> Math.min(count + 1, Byte.MAX_VALUE)));
    }

    @Override
    public void close() {
        loops.values().forEach(ControlLoop::cancel);
        loops.values().forEach(ControlLoop::close);
        loops.clear();
    }
}
