package network.mycelium.containers.core;

import java.util.List;
import network.mycelium.node.resources.ResourceAmounts;

/// The limits and requests of one container. Reserve [Deployment#requests()], which includes its companions.
///
/// @param memoryMiB 0 for no limit
/// @param processors CPUs, such as 0.5; 0 for no limit
/// @param processes with their threads
/// @param devices of the node: `gpu` for any, or a device's path as `/dev/ttyUSB0`
public record Resources(long memoryMiB, double processors, int processes, List<String> devices, Requests requests) {
    /// The limits of CPU and memory.
    public ResourceAmounts limits() {
        return ResourceAmounts.ofCpusAndMiB(processors, memoryMiB);
    }

    public int gpus() {
        return (int) devices.stream().filter(device -> device.startsWith("gpu")).count();
    }
}
