package network.mycelium.node.resources;

/// What can be reserved, and in which unit.
public enum Resource {
    /// Bytes outside the node's heap: off-heap memory, other processes, virtual machines.
    MEMORY,
    /// Bytes on the disk of the node home.
    DISK,
    /// Thousandths of a CPU.
    PROCESSORS,
    /// Whole GPUs.
    GPUS
}
