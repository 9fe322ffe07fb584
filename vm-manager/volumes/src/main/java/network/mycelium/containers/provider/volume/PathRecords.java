package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.files.AtomicFiles;

/// The host paths of this node that deployments have used. The file has a line `INSTANCE TIME PATH` for each.
/// Thread-safe.
public final class PathRecords {
    /// @param since when a container of the instance last started with it
    public record Entry(String instance, Instant since, String path) {}

    private final Path file;
    private final PathUsers users;
    /// Null until the file is read.
    private volatile List<Entry> entries;

    PathRecords(Path file, PathUsers users) {
        this.users = users;
        this.file = file;
    }

    public List<Entry> all() throws IOException {
        List<Entry> known = entries;
        return known == null ? read() : known;
    }

    private synchronized List<Entry> read() throws IOException {
        List<Entry> all = new ArrayList<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] fields = line.split(" ", 3);
            try {
                all.add(new Entry(fields[0], Instant.parse(fields[1]), fields[2]));
            } catch (DateTimeException | IndexOutOfBoundsException e) {
                throw new IOException(
                        "Invalid line \"%s\" in %s: expected INSTANCE TIME PATH".formatted(line, file), e);
            }
        }
        entries = List.copyOf(all);
        return entries;
    }

    boolean has(String instance) throws IOException {
        return all().stream().anyMatch(one -> one.instance.equals(instance));
    }

    /// Records durably that an instance uses these paths from now on.
    synchronized void add(String instance, Collection<String> paths, Instant now) throws IOException {
        List<Entry> next = new ArrayList<>(all());
        next.removeIf(one -> one.instance.equals(instance) && paths.contains(one.path));
        paths.forEach(path -> next.add(new Entry(instance, now, path)));
        write(next);
    }

    /// Call it after [#add].
    ///
    /// @param generation of the operator's last choice of this node; 0 if there was none
    synchronized void started(String instance, long generation) throws IOException {
        users.change(all -> all.merge(instance, generation, Math::max));
    }

    /// Whether an instance wrote its paths before this home was restored, and no operator has chosen this node since.
    synchronized boolean isRestored(String instance, long generation) throws IOException {
        return !has(instance) && users.all().getOrDefault(instance, -1L) >= generation;
    }

    public synchronized void remove(Predicate<Entry> which) throws IOException {
        List<Entry> next = all().stream().filter(which.negate()).toList();
        Set<String> gone = all().stream().map(Entry::instance).collect(Collectors.toCollection(HashSet::new));
        next.forEach(one -> gone.remove(one.instance));
        users.change(all -> all.keySet().removeAll(gone));
        write(next);
    }

    private void write(List<Entry> next) throws IOException {
        AtomicFiles.createFolders(file.getParent());
        AtomicFiles.write(
                file,
                next.stream()
                        .map(one -> one.instance + " " + one.since + " " + one.path + "\n")
                        .collect(Collectors.joining()));
        entries = List.copyOf(next);
    }
}
