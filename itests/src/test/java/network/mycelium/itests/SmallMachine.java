package network.mycelium.itests;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.hosts.Host;

/// Limits for a node: a cgroup without swap, and an ext4 file system on a loop device for its home. Create it before
/// the laboratory, whose hosts copy the mounts, and close it afterwards. Requires root.
final class SmallMachine implements AutoCloseable {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
    private static final boolean V2 = Files.exists(CGROUPS.resolve("cgroup.controllers"));

    private final Path disk;
    private final Path device;
    private final Path group;

    /// @param disk where the empty disk is mounted
    SmallMachine(long memoryBytes, Path disk, long diskBytes) throws Exception {
        this.disk = Files.createDirectories(disk);
        String image = disk + ".img";
        // Not lazily, because the kernel would write the inode tables while the node's writes are counted.
        run("mkfs.ext4", "-qF", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, diskBytes / 4096);
        run("mount", "-o", "loop", image, disk);
        this.device = Path.of(run("findmnt", "-no", "SOURCE", disk).strip()).getFileName();
        this.group = Files.createTempDirectory(V2 ? CGROUPS : CGROUPS.resolve("memory"), "mycelium-test-");
        Files.writeString(group.resolve(V2 ? "memory.max" : "memory.limit_in_bytes"), Long.toString(memoryBytes));
        // The file is missing where the kernel has no swap.
        Path swap = group.resolve(V2 ? "memory.swap.max" : "memory.memsw.limit_in_bytes");
        if (Files.exists(swap)) {
            Files.writeString(swap, V2 ? "0" : Long.toString(memoryBytes));
        }
    }

    private static String run(Object... command) throws Exception {
        return InstalledDistribution.execute(Map.of(), command).ok().output();
    }

    /// What the node's command line begins with. The node gets the JVM options that a user's would.
    List<String> prefix(Host host) {
        List<String> prefix = new ArrayList<>(List.of("env", "-u", "MYCELIUM_JAVA_OPTIONS"));
        prefix.addAll(List.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", group + "/cgroup.procs"));
        prefix.addAll(host.prefix());
        return prefix;
    }

    /// Bytes that the device was given, with the file system's journal, once all is written back.
    long written() throws Exception {
        run("sync", "-f", disk);
        String counters = Files.readString(Path.of("/sys/block").resolve(device).resolve("stat"));
        return 512 * Long.parseLong(counters.strip().split("\\s+", -1)[6]);
    }

    /// How many processes were killed for lack of memory.
    long killed() throws IOException {
        return Files.readAllLines(group.resolve(V2 ? "memory.events" : "memory.oom_control")).stream()
                .filter(line -> line.startsWith("oom_kill "))
                .mapToLong(line -> Long.parseLong(line.substring("oom_kill ".length())))
                .sum();
    }

    @Override
    public void close() throws Exception {
        run("umount", "--lazy", disk);
        // Killed processes leave it a moment later.
        await().untilAsserted(() -> Files.delete(group));
    }
}
