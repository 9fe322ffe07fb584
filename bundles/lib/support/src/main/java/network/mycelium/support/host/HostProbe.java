package network.mycelium.support.host;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Reads the host's CPUs, memory and GPUs. What may be reserved of them is in `node.resources`. Thread-safe.
///
/// @param root where `proc`, `sys` and `dev` are
public record HostProbe(Path root) {
    public static final HostProbe LOCAL = new HostProbe(Path.of("/"));

    private static final String DISPLAY_CLASS = "0x03";

    /// In bytes.
    public record Memory(long total, long available) {}

    /// In ticks of all CPUs, since the boot.
    public record CpuTime(long total, long busy) {}

    /// The CPUs that this process may use.
    public static int cpus() {
        return Runtime.getRuntime().availableProcessors();
    }

    /// The load average of the last minute for each CPU; 0 if it is unknown.
    public static double load() {
        return Math.max(0, ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()) / cpus();
    }

    /// @throws IOException if the host is not Linux
    public CpuTime cpuTime() throws IOException {
        String line = Files.readAllLines(root.resolve("proc/stat")).stream()
                .filter(one -> one.startsWith("cpu "))
                .findFirst()
                .orElseThrow(() -> new IOException("/proc/stat has no line for all CPUs"));
        // Further columns count guests, whose time is part of the first two.
        long[] ticks = Arrays.stream(line.split(" +"))
                .skip(1)
                .limit(8)
                .mapToLong(Long::parseLong)
                .toArray();
        long total = Arrays.stream(ticks).sum();
        return new CpuTime(total, total - ticks[3] - ticks[4]);
    }

    /// The host's memory. What Linux does not report is the size of the heap.
    public Memory memory() throws IOException {
        Path file = root.resolve("proc/meminfo");
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return new Memory(bytes(lines, "MemTotal:"), bytes(lines, "MemAvailable:"));
    }

    private static long bytes(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                .findFirst()
                .orElse(Runtime.getRuntime().maxMemory());
    }

    /// The bytes of the host's memory, or the limit of the container that this process runs in.
    public long memoryLimit() throws IOException {
        Path file = root.resolve("sys/fs/cgroup/memory.max");
        String limit = Files.exists(file) ? Files.readString(file).strip() : "";
        return Math.min(memory().total(), limit.matches("\\d{1,18}") ? Long.parseLong(limit) : Long.MAX_VALUE);
    }

    /// The devices of NVIDIA's driver, or else all render nodes.
    public List<String> gpuDevices() throws IOException {
        List<Path> nvidia = nvidiaDevices();
        return (nvidia.isEmpty() ? renderNodes() : nvidia)
                .stream().map(Path::toString).sorted().toList();
    }

    /// The number of PCI display controllers that have a device for computing, of any driver.
    public int gpuCards() throws IOException {
        int cards = 0;
        for (Path device : list("sys/bus/pci/devices", "*")) {
            cards += Files.readString(device.resolve("class")).startsWith(DISPLAY_CLASS) ? 1 : 0;
        }
        return Math.min(cards, nvidiaDevices().size() + renderNodes().size());
    }

    private List<Path> nvidiaDevices() throws IOException {
        return list("dev", "nvidia[0-9]*");
    }

    private List<Path> renderNodes() throws IOException {
        return list("dev/dri", "renderD*");
    }

    private List<Path> list(String directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(root.resolve(directory))) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(directory), glob)) {
                entries.forEach(found::add);
            }
        }
        found.removeIf(entry -> !Files.exists(entry));
        return found;
    }
}
