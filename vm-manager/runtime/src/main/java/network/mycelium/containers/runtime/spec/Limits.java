package network.mycelium.containers.runtime.spec;

import java.util.List;

/// What a container may use at most; 0 means no limit.
///
/// @param memoryBytes a program that wants more is killed by the kernel, which is told as an event
/// @param processors how many it may keep busy, as 0.5
/// @param pids processes and threads together
/// @param devices what it may use of the machine: `gpu` for any free one, `gpu:3` for that one, or a device's path as
///                `/dev/ttyUSB0`
public record Limits(long memoryBytes, double processors, long pids, List<String> devices) {
    public static final Limits NONE = new Limits(0, 0, 0, List.of());

    public Limits {
        devices = List.copyOf(devices);
        if (memoryBytes < 0 || pids < 0 || !(processors >= 0)) {
            throw new IllegalArgumentException("A limit cannot be negative");
        }
    }

    /// The mount option of an in-memory directory: the memory limit, or else half of the host's memory.
    public String tmpfsSize() {
        return "size=" + (memoryBytes > 0 ? Long.toString(memoryBytes) : "50%");
    }
}
