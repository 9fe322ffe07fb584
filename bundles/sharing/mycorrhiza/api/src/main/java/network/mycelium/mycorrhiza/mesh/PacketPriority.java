package network.mycelium.mycorrhiza.mesh;

import java.util.Locale;

/// The queue in which a packet waits at each link. A queue is served only while all more urgent ones are empty.
public enum PacketPriority {
    /// Overtakes all other packets.
    URGENT,
    /// Overtakes normal and bulk packets.
    HIGH,
    /// The default.
    NORMAL,
    /// Is sent last, and dropped first.
    BULK;

    /// The name in commands and JSON, such as `urgent`.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
