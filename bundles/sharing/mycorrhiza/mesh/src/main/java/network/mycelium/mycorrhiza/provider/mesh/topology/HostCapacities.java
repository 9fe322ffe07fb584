package network.mycelium.mycorrhiza.provider.mesh.topology;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import network.mycelium.mycorrhiza.mesh.NodeCard.Capacities;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources.Usage;
import network.mycelium.support.host.HostProbe;

/// Detects what the host has and uses. A usage is the higher of the reserved share and the measured one. What the
/// host does not reveal counts as unused or unknown. Thread-safe; calls block on the disk.
final class HostCapacities {
    private static final int BLOCK = 64 << 10;
    private static final int BLOCKS = 64;
    /// A shorter window would show little but this bundle's own start.
    private static final long CPU_WINDOW_NANOS = 10_000_000_000L;

    private final Supplier<Map<Resource, Usage>> inventory;
    private final Path directory;
    private final String storageType;
    private volatile long storageSpeed;
    private HostProbe.CpuTime cpuTime = new HostProbe.CpuTime(0, 0);
    private long cpuReadAt = System.nanoTime() - CPU_WINDOW_NANOS;
    private double cpuUsage;

    private interface Reading<T> {
        T read() throws IOException;
    }

    /// @param directory on the disk of the node's home
    HostCapacities(Supplier<Map<Resource, Usage>> inventory, Path directory) {
        this.inventory = inventory;
        this.directory = directory;
        this.storageType = attempt("storage type", this::storageType, "unknown");
    }

    /// Times one durable write of 4 MiB, unless that was done.
    void measureStorage() {
        if (storageSpeed == 0) {
            storageSpeed = attempt("storage speed", this::timeWrite, 0L);
        }
    }

    synchronized Capacities read() {
        Map<Resource, Usage> all = inventory.get();
        var none = new Usage(0, 0);
        Usage cpus = all.getOrDefault(Resource.PROCESSORS, none);
        Usage memory = all.getOrDefault(Resource.MEMORY, none);
        Usage disk = all.getOrDefault(Resource.DISK, none);
        return new Capacities(
                cpus.total(),
                all.getOrDefault(Resource.GPUS, none).total(),
                memory.total(),
                disk.total(),
                usage(cpus, attempt("CPU usage", this::cpuUsage, 0.0)),
                usage(memory, attempt("memory usage", HostCapacities::memoryUsage, 0.0)),
                usage(disk, attempt("disk usage", this::diskUsage, 0.0)),
                storageType,
                storageSpeed);
    }

    private static double usage(Usage books, double measured) {
        return Math.clamp(Math.max(measured, share(books.reserved(), books.total())), 0, 1);
    }

    private static double share(long part, long whole) {
        return whole <= 0 ? 0 : part / (double) whole;
    }

    /// Since the previous reading, or since the boot.
    private double cpuUsage() throws IOException {
        if (System.nanoTime() - cpuReadAt < CPU_WINDOW_NANOS) {
            return cpuUsage;
        }
        HostProbe.CpuTime time = HostProbe.LOCAL.cpuTime();
        cpuUsage = share(time.busy() - cpuTime.busy(), time.total() - cpuTime.total());
        cpuTime = time;
        cpuReadAt = System.nanoTime();
        return cpuUsage;
    }

    private static double memoryUsage() throws IOException {
        HostProbe.Memory memory = HostProbe.LOCAL.memory();
        return share(memory.total() - memory.available(), memory.total());
    }

    private double diskUsage() throws IOException {
        FileStore store = Files.getFileStore(directory);
        long used = store.getTotalSpace() - store.getUnallocatedSpace();
        return share(used, used + store.getUsableSpace());
    }

    private String storageType() throws IOException {
        if (Files.getFileStore(directory).type().matches("tmpfs|ramfs")) {
            return "memory";
        }
        long number = (Long) Files.getAttribute(directory, "unix:dev");
        long minor = (number & 0xff) | ((number >> 12) & 0xffffff00L);
        Path device =
                Path.of("/sys/dev/block", ((number >> 8) & 0xfff) + ":" + minor).toRealPath();
        Path disk = Files.exists(device.resolve("partition")) ? device.getParent() : device;
        return Files.readString(disk.resolve("queue/rotational")).startsWith("1") ? "hdd" : "ssd";
    }

    private long timeWrite() throws IOException {
        // Random bytes, because a file system may compress others.
        byte[] block = new byte[BLOCK];
        new SplittableRandom().nextBytes(block);
        try (FileChannel file = FileChannel.open(
                directory.resolve("speed.tmp"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            long began = System.nanoTime();
            long bytes = 0;
            for (int i = 0; i < BLOCKS; i++) {
                bytes += file.write(ByteBuffer.wrap(block));
            }
            file.force(true);
            return bytes * 1_000_000_000 / Math.max(1, System.nanoTime() - began);
        }
    }

    private static <T> T attempt(String what, Reading<T> reading, T unknown) {
        try {
            return reading.read();
        } catch (IOException | UnsupportedOperationException e) {
            System.getLogger(HostCapacities.class.getName()).log(Level.DEBUG, "the {0} is unknown: {1}", what, e);
            return unknown;
        }
    }
}
