package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.files.BackupMarks;
import network.mycelium.node.backup.Backup;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;
import network.mycelium.support.rate.Backoff;

/// A restic repository. Reading takes no lock, so it needs no write access. Thread-safe.
///
/// @param program the name or path of restic
/// @param cache restic's cache directory
record Restic(String program, Target target, Path cache, InstantSource clock) {
    private static final Logger LOG = System.getLogger(Restic.class.getName());

    /// restic renews a lock every five minutes, and takes one of this age for abandoned.
    private static final Duration STALE = Duration.ofMinutes(30);

    /// A lock of this age has missed a renewal.
    private static final Duration SILENT = Duration.ofMinutes(7);

    private static final Backoff LOCK_RETRY = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1));
    private static final int FORGET_AT_ONCE = 2000;
    private static final String NO_LOCK = "--no-lock";

    static Restic of(Target target, Path home) throws IOException {
        Path cache = home.resolve("cache/restic");
        BackupMarks.never(cache);
        return new Restic("restic", target, cache, InstantSource.system());
    }

    Restic with(Target other) {
        return new Restic(program, other, cache, clock);
    }

    private ResticProcess start(Redirect output, List<String> arguments) throws IOException {
        return new ResticProcess(program, target, cache, arguments, output);
    }

    private String query(String... arguments) throws IOException {
        try (InputStream in = start(Redirect.PIPE, List.of(arguments)).output()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private void run(String input, List<String> arguments) throws IOException {
        try (ResticProcess process = start(Redirect.DISCARD, arguments)) {
            byte[] bytes = input.getBytes(UTF_8);
            process.write(bytes, 0, bytes.length);
            process.finish();
        }
    }

    private static boolean says(IOException failure, String text) {
        return String.valueOf(failure.getMessage()).contains(text);
    }

    /// Whether another process has a lock that excludes the failed operation.
    static boolean isLocked(IOException failure) {
        return says(failure, "repository is already locked");
    }

    /// Whether restic read data that is not what it wrote.
    static boolean isDamaged(IOException failure) {
        return Stream.of("ciphertext verification failed", "invalid data returned", "not found in repository")
                .anyMatch(text -> says(failure, text));
    }

    /// @throws IOException unless restic opens the repository
    void check() throws IOException {
        requireMounted();
        query("cat", "config", NO_LOCK);
    }

    /// @throws IOException unless restic can also lock the repository, or another process has locked it
    void checkWritable() throws IOException {
        requireMounted();
        try {
            query("cat", "config");
        } catch (IOException e) {
            if (!isLocked(e)) {
                throw e;
            }
        }
    }

    /// Whether another node is pruning the repository.
    ///
    /// @throws IOException if that node has stopped renewing its lock, so that a wait would be long
    boolean isPruning() throws IOException {
        List<Fields> exclusive = liveLocks().stream()
                .filter(lock -> lock.truth("exclusive", false))
                .toList();
        for (Fields lock : exclusive) {
            if (renewed(lock).plus(SILENT).isBefore(clock.instant())) {
                throw new IOException(
                        ("%s has locked the repository, and has stopped working on it. The lock expires at"
                                        + " %s. If that host is off, `restic unlock --remove-all` removes it now")
                                .formatted(
                                        lock.text("hostname", "a host"),
                                        HomeRestore.seconds(renewed(lock).plus(STALE))));
            }
        }
        return !exclusive.isEmpty();
    }

    private static Instant renewed(Fields lock) {
        return OffsetDateTime.parse(lock.text("time", "")).toInstant();
    }

    /// The target for backups after a restore from this one, for which an operator may have used read-only keys.
    ///
    /// @param scheduled that of the restored schedule, whose keys may have been withdrawn
    Target writableOr(Target scheduled) {
        if (!scheduled.location().equals(target.location())
                || scheduled.credentials().equals(target.credentials())) {
            return target;
        }
        try {
            checkWritable();
            return target;
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Backups keep their credentials, because those of the restore cannot write: {0}",
                    e.getMessage());
            return scheduled;
        }
    }

    private void requireMounted() throws IOException {
        if (target.directory()
                .filter(one -> Files.notExists(one.resolve("config")))
                .isPresent()) {
            throw new IOException("%s has no repository. Mount the target there on this node.".formatted(target));
        }
    }

    /// False also if the target is unreachable, which restic does not tell apart.
    boolean exists() throws IOException {
        query("version");
        try {
            check();
            return true;
        } catch (IOException e) {
            if (says(e, "wrong password")) {
                throw new IOException("%s has a restic repository with another passphrase.".formatted(target), e);
            }
            return false;
        }
    }

    void create() throws IOException {
        run("", List.of("init"));
    }

    /// Lets the nodes' password open the repository too.
    ///
    /// @return the target with that password
    Target admitNodes() throws IOException {
        Target forNodes = target.forNodes();
        try {
            return with(forNodes).hinted();
        } catch (IOException e) {
            if (!says(e, "wrong password")) {
                throw e;
            }
            run(forNodes.password(), List.of("key", "add", "--new-password-file", "/dev/stdin"));
        }
        return with(forNodes).hinted();
    }

    /// The target with the ID of its key. Without it, each run of restic spends a second on each other key. It requires
    /// write access, because restic 0.14 locks the repository for it.
    private Target hinted() throws IOException {
        Map<String, String> environment = new TreeMap<>(target.environment());
        if (JsonText.parse(query("key", "list", "--json", NO_LOCK)) instanceof List<?> keys) {
            keys.stream()
                    .map(key -> Fields.lenient((Map<?, ?>) key))
                    .filter(key -> key.truth("current", false))
                    .forEach(key -> environment.put(Target.KEY_HINT, key.text("id", "")));
        }
        return new Target(target.location(), environment, target.password());
    }

    Catalog catalog() throws IOException {
        List<Snapshot> all = new ArrayList<>();
        if (JsonText.parse(query("snapshots", "--json", NO_LOCK)) instanceof List<?> listed) {
            for (Object each : listed) {
                Fields fields = Fields.lenient((Map<?, ?>) each);
                all.add(Snapshot.of(
                        fields.text("id", ""), fields.text("hostname", ""), fields.texts("tags", Integer.MAX_VALUE)));
            }
        }
        return new Catalog(all);
    }

    /// Reads an item. restic verifies each block, and the stream throws if one is damaged or missing.
    InputStream open(String snapshot, String item) throws IOException {
        return start(Redirect.PIPE, List.of("dump", NO_LOCK, snapshot, "/" + Snapshot.file(item)))
                .output();
    }

    /// Stores a snapshot with one file. It waits while another node prunes the repository.
    ///
    /// @return the bytes of the content
    long store(String host, String file, List<String> tags, Backup.Content content)
            throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of("backup", "--quiet", "--stdin", "--stdin-filename=" + file, "--host=" + host));
        tags.forEach(tag -> arguments.add("--tag=" + tag));
        Instant end = clock.instant().plus(STALE).plus(LOCK_RETRY.max());
        for (int retries = 0; ; retries++) {
            try (var upload = new Upload(() -> start(Redirect.DISCARD, arguments))) {
                var out = new BufferedOutputStream(upload, 1 << 16);
                content.writeTo(out);
                out.flush();
                upload.started().finish();
                return upload.bytes;
            } catch (IOException e) {
                if (!isLocked(e) || clock.instant().isAfter(end)) {
                    throw e;
                }
            }
            // Not by another attempt, which would copy a volume again.
            while (!clock.instant().isAfter(end) && isPruning()) {
                Thread.sleep(LOCK_RETRY.delay(retries++));
            }
        }
    }

    /// Starts restic with the first byte, so that it holds no lock while the content is prepared.
    private static final class Upload extends OutputStream {
        private interface Starter {
            ResticProcess start() throws IOException;
        }

        private final Starter starter;
        private ResticProcess process;
        private long bytes;

        Upload(Starter starter) {
            this.starter = starter;
        }

        ResticProcess started() throws IOException {
            if (process == null) {
                process = starter.start();
            }
            return process;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] buffer, int offset, int length) throws IOException {
            started().write(buffer, offset, length);
            bytes += length;
        }

        @Override
        public void close() throws IOException {
            if (process != null) {
                process.close();
            }
        }
    }

    /// Removes the locks that power cuts have left, once no other lock exists. `restic unlock` also removes a live lock
    /// of another host with the same name, and hosts often have their image's default name.
    private List<Fields> liveLocks() throws IOException {
        List<Fields> live = new ArrayList<>();
        boolean hasStale = false;
        for (String id : lockIds()) {
            Fields lock;
            try {
                lock = Fields.lenient((Map<?, ?>) JsonText.parse(query("cat", "lock", id, NO_LOCK)));
            } catch (IOException e) {
                if (lockIds().contains(id)) {
                    throw e;
                }
                // It was released, or renewed under another ID.
                return liveLocks();
            }
            if (renewed(lock).plus(STALE).isBefore(clock.instant())) {
                hasStale = true;
            } else {
                live.add(lock);
            }
        }
        if (hasStale && live.isEmpty()) {
            run("", List.of("unlock"));
        }
        return live;
    }

    private List<String> lockIds() throws IOException {
        return query("list", "locks", NO_LOCK)
                .lines()
                .filter(line -> line.matches("[0-9a-f]{64}"))
                .toList();
    }

    /// Deletes snapshots, and the data that no other has.
    ///
    /// @return false if another node uses the repository
    boolean remove(List<Snapshot> snapshots) throws IOException {
        if (!liveLocks().isEmpty()) {
            return false;
        }
        List<String> arguments = new ArrayList<>(List.of("forget", "--quiet", "--prune"));
        snapshots.stream().limit(FORGET_AT_ONCE).forEach(one -> arguments.add(one.id()));
        try {
            run("", arguments);
            return true;
        } catch (IOException e) {
            if (isLocked(e)) {
                return false;
            }
            throw e;
        }
    }
}
