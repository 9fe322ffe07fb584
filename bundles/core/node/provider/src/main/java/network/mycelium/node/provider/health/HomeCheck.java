package network.mycelium.node.provider.health;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.files.FileSearch;
import network.mycelium.node.health.HealthCheck;

/// The node home: whether it can be written, has room, and holds files that were damaged and set aside.
public final class HomeCheck implements HealthCheck {
    private static final long MIN_FREE = 100L << 20;
    private static final int MAX_NAMED = 10;
    private static final List<String> WRITTEN = List.of("config", "state", "data", "log", "work");

    private static final Duration REWRITE = Duration.ofHours(1);

    /// When each directory was last written to, by [System#nanoTime].
    private final Map<Path, Long> written = new ConcurrentHashMap<>();

    private final Path home;
    private final long least;

    public HomeCheck(Path home) {
        this(home, MIN_FREE);
    }

    HomeCheck(Path home, long least) {
        this.home = home;
        this.least = least;
    }

    @Override
    public String name() {
        return "home";
    }

    @Override
    public Finding look() throws IOException {
        List<Problem> problems = new ArrayList<>();
        long free = Files.getFileStore(home).getUsableSpace();
        boolean full = free < least;
        if (full) {
            problems.add(new Problem(
                    "the disk of %s is nearly full: %d MiB are free".formatted(home, free >> 20),
                    "free at least %d MiB outside of state and data, or lower quota.bytes of".formatted(least >> 20)
                            + " network.mycelium.repository.cache"));
        }
        for (String folder : WRITTEN) {
            Path path = home.resolve(folder);
            writeFailure(path)
                    .ifPresent(why -> problems.add(new Problem(
                            "%s cannot be written: %s".formatted(path, why),
                            full
                                    ? "free disk space first"
                                    : "give it back to the user that the node runs as (chown, chmod u+rwx), or mount"
                                            + " it writable")));
        }
        List<Path> damaged = damaged();
        damaged.stream()
                .limit(MAX_NAMED)
                .forEach(file -> problems.add(new Problem(
                        file + " is what was left of a damaged file; the node continues without it",
                        "restore the file from a backup if you need it, then move this one out of the home")));
        if (damaged.size() > MAX_NAMED) {
            problems.add(new Problem(
                    "%d more damaged files are not shown".formatted(damaged.size() - MAX_NAMED),
                    "list them with `find %s -name '*.damaged*'`".formatted(home)));
        }
        return new Finding((free >> 20) + " MiB free", problems);
    }

    /// By writing: the superuser may write whatever the permissions say, but not on a disk that is read-only.
    /// A write wears a flash card, so after one that succeeded the kernel is only asked for an hour.
    private Optional<String> writeFailure(Path folder) {
        Long last = written.remove(folder);
        if (last != null && System.nanoTime() - last < REWRITE.toNanos() && Files.isWritable(folder)) {
            written.put(folder, last);
            return Optional.empty();
        }
        try {
            if (Files.exists(folder)) {
                Files.delete(Files.createTempFile(folder, ".health-", ".tmp"));
                written.put(folder, System.nanoTime());
            }
            return Optional.empty();
        } catch (AccessDeniedException e) {
            return Optional.of("Permission denied");
        } catch (IOException e) {
            return Optional.of(
                    e instanceof FileSystemException known && known.getReason() != null
                            ? known.getReason()
                            : e.toString());
        }
    }

    private List<Path> damaged() throws IOException {
        List<Path> found = new ArrayList<>();
        for (String folder : List.of("state", "data")) {
            found.addAll(FileSearch.find(
                    home.resolve(folder),
                    2,
                    (file, seen) -> file.getFileName().toString().contains(".damaged")));
        }
        return found;
    }
}
