package network.mycelium.mycorrhiza.core.packet;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;

/// The sender's state of a packet that waits for acknowledgements.
final class Delivery {
    static final int MAX_RETRIES = 3;

    final SignedPacket packet;
    final SortedSet<PeerId> missing;
    /// The neighbours at which earlier attempts of a gradient started.
    final Set<PeerId> tried = new HashSet<>();

    private final SortedSet<PeerId> delivered = new TreeSet<>();
    private final long started;
    private int retries;
    private long due;

    Delivery(SignedPacket packet, Collection<PeerId> receivers, long now) {
        this.packet = packet;
        this.missing = new TreeSet<>(receivers);
        this.started = now;
        schedule(now);
    }

    /// The timeouts are 1, 2, 3 and 4 seconds, and end with the packet's lifetime.
    private void schedule(long now) {
        long left = packet.information().lifetime().toNanos() - (now - started);
        due = now + Math.min(left, TimeUnit.SECONDS.toNanos(retries + 1L));
    }

    long untilDue(long now) {
        return due - now;
    }

    long ageMillis(long now) {
        return TimeUnit.NANOSECONDS.toMillis(now - started);
    }

    /// Starts the next attempt, and returns false if none is left.
    boolean retry(long now) {
        if (retries == MAX_RETRIES
                || ageMillis(now) >= packet.information().lifetime().toMillis()) {
            return false;
        }
        retries++;
        schedule(now);
        return true;
    }

    /// The first and the last retry prefer relays. The second dials again, in case the relays are at fault.
    boolean prefersRelays() {
        return retries % 2 == 1;
    }

    boolean isGradient() {
        return packet.information().destination() instanceof Destination.Gradient;
    }

    void expect(PeerId member) {
        missing.add(member);
    }

    void acknowledge(PeerId member) {
        if (missing.remove(member) || isGradient()) {
            delivered.add(member);
        }
    }

    boolean isDone() {
        return isGradient() ? !delivered.isEmpty() : missing.isEmpty();
    }

    DeliveryReport report(boolean finished) {
        return new DeliveryReport(packet.id(), List.copyOf(delivered), List.copyOf(missing), retries, finished);
    }
}
