package network.mycelium.telemetry.provider.collect;

import static network.mycelium.telemetry.core.exposition.SeriesText.labels;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the usage of mounted file systems, under node_exporter's names. A mount that hangs blocks one thread, and is
/// not asked again until it has answered.
final class FileSystemMetrics implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(FileSystemMetrics.class.getName());
    private static final int MAX_MOUNTS = 128;
    /// Mounts that answer within this time share one thread.
    private static final Duration PROMPT = Duration.ofMillis(20);

    private static final Set<String> VIRTUAL_TYPES = Set.of(("autofs binfmt_misc bpf cgroup cgroup2 configfs debugfs"
                    + " devpts devtmpfs erofs fusectl hugetlbfs iso9660 mqueue nsfs overlay proc procfs pstore"
                    + " rpc_pipefs securityfs selinuxfs squashfs sysfs tracefs")
            .split(" "));
    private static final Pattern SYSTEM_PATH = Pattern.compile(
            "/(dev|proc|sys|run/(credentials|netns|user)" + "|var/lib/(docker|containers/storage|kubelet)/.+)(/.*)?");
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-3][0-7]{2})");

    private record Mount(String device, String point, String type, boolean readOnly) {}

    private final Path table;
    private final Path home;
    private final FileSystemUsage.Probe probe;
    private final Duration timeout;
    /// Platform threads, because a blocked system call would occupy a carrier of the virtual ones.
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("telemetry-statvfs").factory());

    private final Map<String, Future<FileSystemUsage>> pending = new HashMap<>();
    private String tableText;
    private List<Mount> mounts = List.of();

    /// @param home the real path of the node's home
    /// @param timeout how long a reading waits for all mounts together
    FileSystemMetrics(Path proc, Path home, FileSystemUsage.Probe probe, Duration timeout) {
        this.table = proc.resolve("self/mounts");
        this.home = home;
        this.probe = probe;
        this.timeout = timeout;
    }

    void read(Readings out) throws InterruptedException {
        String text = KernelFiles.text(table);
        if (!text.equals(tableText)) {
            mounts = select(text);
            tableText = text;
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        pending.values().removeIf(Future::isDone);
        Set<String> hanging = Set.copyOf(pending.keySet());
        for (Mount mount : mounts) {
            if (!hanging.contains(mount.point)) {
                pending.put(mount.point, threads.submit(() -> probe.read(mount.point)));
                await(mount, Math.min(PROMPT.toNanos(), deadline - System.nanoTime()));
            }
        }
        for (Mount mount : mounts) {
            Optional<FileSystemUsage> usage =
                    hanging.contains(mount.point) ? Optional.empty() : await(mount, deadline - System.nanoTime());
            String labels = labels("device", mount.device, "fstype", mount.type, "mountpoint", mount.point);
            out.put("node_filesystem_device_error" + labels, usage.isPresent() ? 0 : 1);
            usage.ifPresent(found -> {
                out.put("node_filesystem_size_bytes" + labels, found.size());
                out.put("node_filesystem_free_bytes" + labels, found.free());
                out.put("node_filesystem_avail_bytes" + labels, found.available());
                out.put("node_filesystem_files" + labels, found.files());
                out.put("node_filesystem_files_free" + labels, found.freeFiles());
                out.put("node_filesystem_readonly" + labels, mount.readOnly ? 1 : 0);
            });
        }
    }

    private Optional<FileSystemUsage> await(Mount mount, long nanos) throws InterruptedException {
        try {
            return Optional.of(pending.get(mount.point).get(nanos, TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.TRACE, "no usage of {0}: {1}", mount.point, e);
            return Optional.empty();
        }
    }

    /// The mount of the home comes first, whatever its type is.
    private List<Mount> select(String text) {
        Map<String, Mount> visible = new LinkedHashMap<>();
        text.lines().map(line -> KernelFiles.words(line, " ")).forEach(row -> {
            if (row.size() >= 4) {
                boolean readOnly = KernelFiles.words(row.get(3), ",").contains("ro");
                var mount = new Mount(unescape(row.get(0)), unescape(row.get(1)), row.get(2), readOnly);
                // A later mount hides an earlier one.
                visible.put(mount.point, mount);
            }
        });
        Mount ofHome = visible.values().stream()
                .filter(mount -> mount.point.equals("/") || (home + "/").startsWith(mount.point + "/"))
                .max(Comparator.comparingInt(mount -> mount.point.length()))
                .orElse(new Mount("", home.toString(), "", false));
        List<Mount> selected = new ArrayList<>(List.of(ofHome));
        visible.values().stream()
                .filter(mount -> !mount.equals(ofHome) && !VIRTUAL_TYPES.contains(mount.type))
                .filter(mount -> !SYSTEM_PATH.matcher(mount.point).matches())
                .limit(MAX_MOUNTS - 1)
                .forEach(selected::add);
        return selected;
    }

    private static String unescape(String field) {
        return OCTAL.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
