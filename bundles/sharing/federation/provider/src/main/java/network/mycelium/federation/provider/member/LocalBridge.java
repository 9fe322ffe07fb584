package network.mycelium.federation.provider.member;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.federation.provider.bridge.Bridge;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.stream.UnavailableException;

/// This node's bridge while it has one, and a way to wait for its changes. Thread-safe.
public final class LocalBridge {
    /// A member that was just promoted needs a moment to learn that, and to open its host.
    private static final Duration START = Duration.ofSeconds(20);

    private volatile Optional<Bridge> bridge = Optional.empty();
    private Optional<BridgeStatus> status = Optional.empty();

    public Optional<Bridge> get() {
        return bridge;
    }

    /// Called after each update of the bridge.
    public synchronized void set(Optional<Bridge> now) {
        bridge = now;
        Optional<BridgeStatus> next = now.map(Bridge::status);
        if (!next.equals(status)) {
            status = next;
            notifyAll();
        }
    }

    /// Returns the status when it differs from `known`, or after `limit`.
    synchronized Optional<BridgeStatus> await(Optional<BridgeStatus> known, Duration limit) throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        try {
            for (long left = limit.toNanos(); status.equals(known) && left > 0; left = end - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return status;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for the bridge");
        }
    }

    BridgeStatus awaitStart() throws IOException {
        return await(Optional.empty(), START).orElseThrow(() -> new UnavailableException("its bridge is not running"));
    }
}
