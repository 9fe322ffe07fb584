package network.mycelium.libp2p.provider.connections;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.limits.InboundWires;

/// Closes wires whose handshake times out. A socket timeout would restart with each received byte, and would start and
/// stop a timer for each read. Thread-safe.
final class HandshakeDeadline implements AutoCloseable {
    private final Duration limit;
    /// When each has to be done, the soonest first.
    private final Map<RawWire, Long> pending = new LinkedHashMap<>();
    /// Waits for the soonest; null while there is none.
    private Thread watch;

    HandshakeDeadline(Duration limit) {
        this.limit = limit;
    }

    synchronized void begin(RawWire wire) {
        pending.put(wire, System.nanoTime() + limit.toNanos());
        if (watch == null) {
            watch = Thread.ofVirtual().name("libp2p-handshakes").start(this::watch);
        }
    }

    /// @return whether it is in time; if not, the wire is closed
    synchronized boolean end(RawWire wire) {
        return pending.remove(wire) != null;
    }

    private void watch() {
        for (RawWire late = null; ; ) {
            long wait;
            synchronized (this) {
                if (pending.isEmpty()) {
                    watch = null;
                    return;
                }
                Map.Entry<RawWire, Long> soonest = pending.entrySet().iterator().next();
                wait = soonest.getValue() - System.nanoTime();
                if (wait <= 0) {
                    late = soonest.getKey();
                    pending.remove(late);
                }
            }
            if (wait > 0) {
                LockSupport.parkNanos(wait);
            } else {
                InboundWires.close(late);
            }
        }
    }

    /// Those that are under way are given up.
    @Override
    public synchronized void close() {
        pending.keySet().forEach(InboundWires::close);
        pending.clear();
        LockSupport.unpark(watch);
    }
}
