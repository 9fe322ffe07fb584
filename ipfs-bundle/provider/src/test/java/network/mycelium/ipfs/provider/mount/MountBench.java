package network.mycelium.ipfs.provider.mount;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.testkit.Metric;

/// Reads the same files from the page cache of a mount and of the disk, in turns. Run it in its own mount namespace.
public final class MountBench {
    private static final int RUNS = Integer.getInteger("runs", 9);
    private static final int WARM = 3;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(128 << 10);

    private MountBench() {}

    /// @param args a directory on the disk to measure; `--json` or nothing
    public static void main(String[] args) throws Exception {
        Path work = Files.createTempDirectory(Path.of(args[0]), "bench-mount").toRealPath();
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
                var node = new TestNode(network, work.resolve("node"))) {
            Path local = work.resolve("local");
            create(local.resolve("large"), 1, 100_000_000);
            create(local.resolve("small"), 2_000, 4_096);
            Cid root = node.ipfs.content().add(local, AddOptions.DEFAULT).cid();
            FuseMount mount = FuseMount.mount(
                    Files.createDirectory(work.resolve("mount")),
                    false,
                    new MountedContent(node.ipfs.content(), Duration.ZERO),
                    Fakes.of(IpfsFileSystem.Links.class, Map.of()),
                    work.resolve("library"));
            try {
                Path mounted = mount.directory().resolve("ipfs/" + root);
                var bench = new MountBench();
                var first = new Metric("first read of 100 MB from the block store", "ms");
                first.ours(bench.read(files(mounted.resolve("large"))));
                Metric.print(
                        List.of(
                                bench.compare(
                                        "cached read of 100 MB", mounted.resolve("large"), local.resolve("large")),
                                bench.compare(
                                        "cached read of 2,000 files of 4 KiB",
                                        mounted.resolve("small"),
                                        local.resolve("small")),
                                first),
                        List.of(args).contains("--json"));
            } finally {
                mount.unmount();
            }
        } finally {
            try (Stream<Path> files = Files.walk(work)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void create(Path directory, int count, int size) throws IOException {
        Files.createDirectories(directory);
        var random = new Random(size);
        byte[] data = new byte[size];
        for (int i = 0; i < count; i++) {
            random.nextBytes(data);
            Files.write(directory.resolve("f" + i), data);
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private Metric compare(String name, Path mounted, Path local) throws IOException {
        var metric = new Metric(name, "ms");
        List<Path> ours = files(mounted);
        List<Path> theirs = files(local);
        for (int run = -WARM; run < RUNS; run++) {
            double throughMount = read(ours);
            double fromDisk = read(theirs);
            if (run >= 0) {
                metric.ours(throughMount);
                metric.peer("LOCAL", fromDisk);
            }
        }
        return metric;
    }

    /// @return milliseconds
    private double read(List<Path> files) throws IOException {
        long start = System.nanoTime();
        for (Path file : files) {
            try (FileChannel channel = FileChannel.open(file)) {
                while (channel.read(buffer) >= 0) {
                    buffer.clear();
                }
            }
        }
        return (System.nanoTime() - start) / 1e6;
    }
}
