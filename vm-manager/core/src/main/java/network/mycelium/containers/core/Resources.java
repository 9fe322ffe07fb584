package network.mycelium.containers.core;

import java.util.List;

/// What each container may use at most, and what is kept for it on its node.
///
/// @param processors CPUs, such as 0.5; 0 for no limit
/// @param processes with their threads
/// @param devices of the node: `gpu` for any, or a device's path as `/dev/ttyUSB0`
public record Resources(long memoryMiB, double processors, int processes, List<String> devices) {}
