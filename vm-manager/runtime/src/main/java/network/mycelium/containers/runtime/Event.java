package network.mycelium.containers.runtime;

/// Something that happened to a container by itself.
///
/// @param detail for people, in a few words; may be empty
public record Event(String container, Kind kind, String detail) {
    public enum Kind {
        /// It ended; it may be restarted.
        ENDED,
        RESTARTED,
        /// The kernel killed a process that exceeded the memory limit. The container may keep running without it.
        OUT_OF_MEMORY,
        HEALTHY,
        UNHEALTHY,
        /// Its fence ended, and it was frozen and killed.
        FENCED
    }
}
