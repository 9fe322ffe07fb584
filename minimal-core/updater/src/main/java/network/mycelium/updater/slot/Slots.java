package network.mycelium.updater.slot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The directory `distributions` of a node's home: the slots `a` and `b`, and the entries that name a slot. An entry
/// changes its state by one rename, here or in `slots.sh`. One thread changes it; any thread may read it.
public final class Slots {
    /// The name of the distribution that the operator installed, which is never changed.
    public static final String INSTALLED = "installed";

    public static final List<String> NAMES = List.of(INSTALLED, "a", "b");

    private static final String CURRENT = "current";
    private static final String PLANNED = "trial";
    /// After the script's first and second start.
    private static final List<String> STARTED = List.of("trial.1", "trial.2");

    private static final String FAILED = "failed";
    /// A failure that no longer blocks its version.
    private static final String FORGIVEN = "failed.old";

    private static final String REASON = "reason";
    private static final String BASELINE = "baseline";

    /// A slot with the version in it.
    public record Entry(String slot, String version) {}

    private final Path directory;
    private final Distribution installed;
    private final Disk disk;

    public Slots(Path home, Path installed, Disk disk) {
        this.directory = home.resolve("distributions");
        this.installed = new Distribution(installed);
        this.disk = disk;
    }

    public Distribution distribution(String slot) {
        return slot.equals(INSTALLED) ? installed : new Distribution(directory.resolve(slot));
    }

    /// The slot that is this directory.
    public String slotOf(Path distribution) throws IOException {
        for (String slot : List.of("a", "b")) {
            if (Files.exists(directory.resolve(slot)) && Files.isSameFile(directory.resolve(slot), distribution)) {
                return slot;
            }
        }
        return INSTALLED;
    }

    /// The slot that starts when nothing is on trial.
    public String current() throws IOException {
        return read(CURRENT).map(Entry::slot).orElse(INSTALLED);
    }

    /// The trial that begins with the next start.
    public Optional<Entry> planned() throws IOException {
        return read(PLANNED);
    }

    /// The trial that has begun.
    public Optional<Entry> started() throws IOException {
        Optional<Entry> first = read(STARTED.getFirst());
        return first.isPresent() ? first : read(STARTED.getLast());
    }

    /// The failed trial that blocks its version.
    public Optional<Entry> failed() throws IOException {
        return read(FAILED);
    }

    /// The last failed trial, also if it no longer blocks its version.
    public Optional<Entry> lastFailed() throws IOException {
        Optional<Entry> failed = failed();
        return failed.isPresent() ? failed : read(FORGIVEN);
    }

    /// Why the last trial failed, or what the present one waits for.
    public String reason() throws IOException {
        return Distribution.text(directory.resolve(REASON));
    }

    /// What was healthy before the trial.
    public List<String> baseline() throws IOException {
        return Distribution.text(directory.resolve(BASELINE)).lines().toList();
    }

    /// As the script does, it ignores an entry that was written beside another installed distribution.
    private Optional<Entry> read(String name) throws IOException {
        List<String> lines = Distribution.text(directory.resolve(name)).lines().toList();
        return lines.size() >= 4 && NAMES.contains(lines.get(0)) && lines.get(1).equals(installed.signature())
                ? Optional.of(new Entry(lines.get(0), lines.get(2)))
                : Optional.empty();
    }

    /// Where an archive is unpacked.
    public Path incoming() {
        return directory.resolve("incoming");
    }

    /// Empties a slot, and creates an empty [#incoming]. A slot is whole or absent at every moment.
    public void clear(String slot) throws IOException {
        createDirectory();
        discardIncoming();
        if (Files.exists(directory.resolve(slot))) {
            rename(slot, "incoming");
            discardIncoming();
        }
        disk.createDirectory(incoming());
    }

    /// Turns [#incoming], whose content is durable, into a slot.
    public void fill(String slot) throws IOException {
        rename("incoming", slot);
    }

    public void discardIncoming() throws IOException {
        if (Files.exists(incoming())) {
            try (Stream<Path> files = Files.walk(incoming())) {
                for (Path file : files.toList().reversed()) {
                    disk.delete(file);
                }
            }
        }
    }

    /// Has the next start try a slot.
    ///
    /// @param timeout after which the script gives the trial up
    public void plan(Entry entry, Duration timeout, List<String> baseline) throws IOException {
        createDirectory();
        remove(List.of(FAILED, FORGIVEN, REASON));
        write(BASELINE, String.join("\n", baseline));
        write(
                PLANNED,
                String.join(
                        "\n",
                        entry.slot(),
                        installed.signature(),
                        entry.version(),
                        Long.toString(timeout.toSeconds())));
    }

    /// Makes the slot on trial the current one.
    ///
    /// @throws NoSuchFileException if the script has given the trial up
    public void confirm() throws IOException {
        rename(Files.exists(directory.resolve(STARTED.getFirst())) ? STARTED.getFirst() : STARTED.getLast(), CURRENT);
    }

    /// Ends a trial without a result.
    public void abandon() throws IOException {
        remove(List.of(PLANNED, STARTED.getFirst(), STARTED.getLast()));
    }

    /// Allows the version that failed to be tried again.
    public void forgive() throws IOException {
        if (Files.exists(directory.resolve(FAILED))) {
            rename(FAILED, FORGIVEN);
        }
    }

    public void explain(String reason) throws IOException {
        write(REASON, reason.replaceAll("\\s+", " "));
    }

    private void createDirectory() throws IOException {
        if (Files.notExists(directory)) {
            disk.createDirectory(directory);
        }
        disk.sync(directory.getParent());
    }

    private void write(String name, String text) throws IOException {
        Path fresh = directory.resolve("new");
        if (Files.exists(fresh)) {
            disk.delete(fresh);
        }
        disk.write(fresh, new ByteArrayInputStream((text + "\n").getBytes(UTF_8)), false);
        disk.sync(fresh);
        rename("new", name);
    }

    private void rename(String from, String to) throws IOException {
        disk.rename(directory.resolve(from), directory.resolve(to));
        disk.sync(directory);
    }

    private void remove(List<String> names) throws IOException {
        for (String name : names) {
            if (Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                disk.delete(directory.resolve(name));
                disk.sync(directory);
            }
        }
    }
}
