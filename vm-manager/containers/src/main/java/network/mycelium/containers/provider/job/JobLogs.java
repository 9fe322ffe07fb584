package network.mycelium.containers.provider.job;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.files.AtomicFiles;

/// The logs of attempts that have ended on this node. The runtime retains only those of its last few containers.
/// Thread-safe.
record JobLogs(Path directory) {
    static final int MOST_BYTES = 1 << 20;

    private static final Logger LOG = System.getLogger(JobLogs.class.getName());
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*_[0-9a-f]*_\\d{1,18}");
    private static final byte[] CUT = "(earlier output was dropped)\n".getBytes(StandardCharsets.UTF_8);

    /// What other nodes request the log by.
    static String name(Deployment job, long attempt) {
        return prefix(job) + attempt;
    }

    static String prefix(Deployment job) {
        return job.instance() + "_" + job.uid() + "_";
    }

    /// Stores the end of a container's log.
    void save(String name, Container container) {
        try (InputStream log = container.logs(LogQuery.ALL)) {
            Files.createDirectories(directory);
            AtomicFiles.writePrivate(directory.resolve(name), end(log));
        } catch (IOException | RuntimeFault e) {
            LOG.log(Level.WARNING, "The log of {0} was not saved: {1}", container.id(), e.getMessage());
        }
    }

    static byte[] end(InputStream log) throws IOException {
        byte[] previous = new byte[0];
        byte[] last = log.readNBytes(MOST_BYTES);
        for (byte[] next; (next = log.readNBytes(MOST_BYTES)).length > 0; last = next) {
            previous = last;
        }
        if (previous.length == 0) {
            return last;
        }
        return ByteBuffer.allocate(CUT.length + MOST_BYTES)
                .put(CUT)
                .put(previous, last.length, MOST_BYTES - last.length)
                .put(last)
                .array();
    }

    /// @param name of an attempt, or of a job for its last attempt on this node
    /// @param query its `since` selects a whole log, by the time of its end
    Optional<byte[]> read(String name, LogQuery query) throws IOException {
        Optional<Path> file = files().stream()
                .filter(each -> fileName(each).equals(name) || fileName(each).startsWith(name + "_"))
                .max(Comparator.comparingLong(each -> each.toFile().lastModified()));
        if (file.isEmpty()) {
            return Optional.empty();
        }
        Instant ended = Files.getLastModifiedTime(file.get()).toInstant();
        boolean isOld = query.since().filter(ended::isBefore).isPresent();
        return Optional.of(isOld ? new byte[0] : tail(Files.readAllBytes(file.get()), query.tail()));
    }

    private static byte[] tail(byte[] log, int lines) {
        int from = lines < 0 ? 0 : log.length;
        for (int left = lines; left > 0 && from > 0; left--) {
            do {
                from--;
            } while (from > 0 && log[from - 1] != '\n');
        }
        return Arrays.copyOfRange(log, from, log.length);
    }

    /// Deletes the logs whose names match.
    void delete(Predicate<String> names) throws IOException {
        for (Path file : files()) {
            if (names.test(fileName(file))) {
                Files.deleteIfExists(file);
            }
        }
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> NAME.matcher(fileName(file)).matches()).toList();
        }
    }

    private static String fileName(Path file) {
        return file.getFileName().toString();
    }
}
