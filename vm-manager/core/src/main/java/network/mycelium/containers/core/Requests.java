package network.mycelium.containers.core;

/// The capacity that a node reserves, as the document states it. Its text is part of a container's ID.
///
/// @param processors CPUs, such as 0.5
public record Requests(long memoryMiB, double processors) {
    Requests plus(Requests other) {
        return new Requests(memoryMiB + other.memoryMiB, processors + other.processors);
    }

    Requests max(Requests other) {
        return new Requests(Math.max(memoryMiB, other.memoryMiB), Math.max(processors, other.processors));
    }
}
