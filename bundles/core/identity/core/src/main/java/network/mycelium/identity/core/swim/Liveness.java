package network.mycelium.identity.core.swim;

/// What is believed of a member, with the times of [Timing]: suspected once most of its watchers miss it, released
/// when every fence that it may have had is over, dead if it is still silent then. A node that watches it and misses it
/// takes it for suspected without the others.
public enum Liveness {
    ALIVE,
    SUSPECTED,
    RELEASED,
    DEAD
}
