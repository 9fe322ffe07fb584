package network.mycelium.spores.provider.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.spores.KeyValue;
import org.osgi.framework.BundleContext;

/// The backup files that a node writes before it drops keys. They stay until an operator deletes them.
public record SavedKeys(Path directory) {
    /// Relative to the node's home.
    public static final String DIRECTORY = "state/spores";

    private static final String DIVERGED = "dropped-";

    public static SavedKeys of(BundleContext context) {
        return new SavedKeys(Path.of(context.getProperty("mycelium.home")).resolve(DIRECTORY));
    }

    /// Saves the keys of a group that a later one replaced.
    ///
    /// @param diverged whether they have changes that the later group lacks
    public Path journal(String name, boolean diverged, Backup keys) throws IOException {
        return save((diverged ? DIVERGED : "replaced-") + name, keys);
    }

    /// Saves the keys of a member that was removed from its group, in place of those of an earlier removal.
    public Path removed(Backup keys) throws IOException {
        return save("removed", keys);
    }

    public Path beforeRestore(Backup keys) throws IOException {
        return save("before-restore-" + keys.revision(), keys);
    }

    /// Notes which revisions the restored keys had, for the components that judge a value by its revision. See
    /// docs/formats.md.
    ///
    /// @param taken the time of the backup
    /// @param revision the store's, after the restore
    public void restored(Backup keys, Instant taken, long revision) throws IOException {
        var text = new StringBuilder(revision + " " + taken + "\n");
        for (KeyValue key : keys.keys()) {
            text.append(key.modified())
                    .append(' ')
                    .append(URLEncoder.encode(key.key(), UTF_8))
                    .append('\n');
        }
        AtomicFiles.createFolders(directory);
        AtomicFiles.writePrivate(
                directory.resolve("restored-revisions"), text.toString().getBytes(UTF_8));
    }

    private Path save(String name, Backup keys) throws IOException {
        AtomicFiles.createFolders(directory);
        Path file = directory.resolve(name);
        keys.write(file);
        return file;
    }

    /// The files with changes that the present group never had.
    public List<Path> diverged() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(DIVERGED))
                    .sorted()
                    .toList();
        }
    }
}
