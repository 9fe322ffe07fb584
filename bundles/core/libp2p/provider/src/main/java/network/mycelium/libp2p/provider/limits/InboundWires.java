package network.mycelium.libp2p.provider.limits;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.libp2p.provider.channel.RawWire;

/// The wires that others opened to this node: those whose handshake is under way, and those that became
/// connections.
///
/// Both are limited per origin. At the limit, the origin's oldest handshake is dropped; if it has none, the new wire is
/// closed. The total of handshakes is limited too: at that limit, the origin with the most handshakes loses its oldest.
/// An honest handshake takes milliseconds, so a slow or flooding peer only locks itself out. Thread-safe.
public final class InboundWires {
    private static final class Count {
        private int wires;
        private int handshakes;
    }

    private final int maxHandshakes;
    private final int maxOfOrigin;
    private final int maxOfLoopback;
    /// The oldest first.
    private final LinkedHashMap<RawWire, Origin> handshakes = new LinkedHashMap<>();

    private final Map<RawWire, Origin> wires = new HashMap<>();
    private final Map<Origin, Count> counts = new HashMap<>();
    private long evicted;
    private long refused;

    /// @param maxOfOrigin wires of one origin
    /// @param maxOfLoopback the same of one address of this machine
    public InboundWires(int maxHandshakes, int maxOfOrigin, int maxOfLoopback) {
        this.maxHandshakes = maxHandshakes;
        this.maxOfOrigin = maxOfOrigin;
        this.maxOfLoopback = maxOfLoopback;
    }

    /// A wire was accepted, and its handshake begins.
    ///
    /// @return false if it is one too many of its origin: it is closed
    public boolean begin(RawWire wire) {
        Origin origin = Origin.of(wire, wire.claimedPeer());
        RawWire gives = null;
        boolean taken = true;
        synchronized (this) {
            Count count = counts.computeIfAbsent(origin, o -> new Count());
            if (count.wires >= (origin.loopback() ? maxOfLoopback : maxOfOrigin)) {
                taken = count.handshakes > 0;
                gives = taken ? oldest(origin) : wire;
            }
            if (taken) {
                count.wires++;
                count.handshakes++;
                wires.put(wire, origin);
                handshakes.putLast(wire, origin);
                if (gives == null && handshakes.size() > maxHandshakes) {
                    gives = oldestOfMost();
                }
                if (gives != null) {
                    remove(gives);
                    evicted++;
                }
            } else {
                refused++;
                drop(origin, count);
            }
        }
        if (gives != null) {
            close(gives);
        }
        return taken;
    }

    /// Of several origins that have most, the oldest.
    private RawWire oldestOfMost() {
        return handshakes.entrySet().stream()
                .max(Comparator.comparingInt(e -> counts.get(e.getValue()).handshakes))
                .orElseThrow()
                .getKey();
    }

    private RawWire oldest(Origin origin) {
        return handshakes.entrySet().stream()
                .filter(e -> e.getValue().equals(origin))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /// The handshake is complete: the wire becomes a connection.
    ///
    /// @return false if it had to give way to another meanwhile
    public synchronized boolean established(RawWire wire) {
        Origin origin = handshakes.remove(wire);
        if (origin == null) {
            return false;
        }
        counts.get(origin).handshakes--;
        return true;
    }

    /// The wire is closed, or about to be. May be called again.
    public synchronized void end(RawWire wire) {
        remove(wire);
    }

    private void remove(RawWire wire) {
        Origin origin = wires.remove(wire);
        if (origin != null) {
            Count count = counts.get(origin);
            count.wires--;
            if (handshakes.remove(wire) != null) {
                count.handshakes--;
            }
            drop(origin, count);
        }
    }

    private void drop(Origin origin, Count count) {
        if (count.wires == 0) {
            counts.remove(origin);
        }
    }

    public synchronized int handshakes() {
        return handshakes.size();
    }

    public synchronized int wires() {
        return wires.size();
    }

    /// Of the origin that has most.
    public synchronized int mostOfOrigin() {
        return counts.values().stream().mapToInt(c -> c.wires).max().orElse(0);
    }

    /// Handshakes that gave way to others.
    public synchronized long evicted() {
        return evicted;
    }

    /// RawWires that were one too many of their origin.
    public synchronized long refused() {
        return refused;
    }

    public static void close(RawWire wire) {
        try {
            wire.close();
        } catch (IOException e) {
            System.getLogger(InboundWires.class.getName()).log(System.Logger.Level.TRACE, "a wire did not close", e);
        }
    }
}
