package network.mycelium.containers.runtime.device;

import java.nio.file.Path;
import java.util.List;

/// A GPU of this host.
///
/// @param number from 0, in the order of their places on the bus
/// @param address its place, as `0000:01:00.0`
/// @param driver the kernel's, as `nvidia`; empty if none has it
/// @param nodes the devices by which programs use it
public record Gpu(int number, String address, String driver, List<Path> nodes) {
    public Gpu {
        nodes = List.copyOf(nodes);
    }
}
