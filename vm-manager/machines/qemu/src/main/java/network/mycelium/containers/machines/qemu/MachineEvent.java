package network.mycelium.containers.machines.qemu;

/// Something that happened to a machine by itself.
///
/// @param detail for people, in a few words; may be empty
public record MachineEvent(String machine, Kind kind, String detail) {
    public enum Kind {
        /// Its system failed; its QEMU ends.
        PANICKED,
        /// Its system has ended itself, or was asked to.
        SHUT_DOWN,
        /// Its disk cannot be read or written. It waits, and is tried again each second.
        DISK_FAILED,
        /// Its QEMU has ended, for whatever reason.
        ENDED
    }
}
