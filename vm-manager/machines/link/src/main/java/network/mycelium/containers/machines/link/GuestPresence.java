package network.mycelium.containers.machines.link;

import java.time.Duration;

/// Whether a guest has booted and uses its address. It is probed by ARP, which no firewall in the guest blocks.
/// Thread-safe.
final class GuestPresence {
    /// Longer than the pause of a snapshot or a migration.
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private boolean hasResponded;
    private boolean isFirmware;
    private boolean isAwaited;
    private long awaitedSince;

    /// The guest used its address.
    synchronized void responded() {
        hasResponded = true;
        isAwaited = false;
    }

    /// A DHCP client was served. Firmware that found no system on the disk asks for an address too.
    synchronized void leased(boolean byFirmware) {
        isFirmware = byFirmware;
    }

    /// Another QEMU is connected, or none is.
    synchronized void reset() {
        hasResponded = false;
        isFirmware = false;
    }

    /// Records that a probe is sent.
    ///
    /// @return whether the guest is up
    synchronized boolean probed(long nanos) {
        if (!isAwaited) {
            isAwaited = true;
            awaitedSince = nanos;
        }
        return hasResponded && !isFirmware && nanos - awaitedSince < TIMEOUT.toNanos();
    }
}
