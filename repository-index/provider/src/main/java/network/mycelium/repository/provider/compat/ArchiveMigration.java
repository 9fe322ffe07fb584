package network.mycelium.repository.provider.compat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.provider.trust.TrustedSource;
import network.mycelium.repository.provider.trust.TrustedSources;

/// Copies archives that format 1 imported from `cache/archives` to `data/archives`: backups leave the cache out, and
/// the next import of the same publisher must find its predecessor. The old source is removed last, so a crash only
/// repeats the copy.
public final class ArchiveMigration {
    private static final Logger LOG = System.getLogger(ArchiveMigration.class.getName());

    private ArchiveMigration() {}

    public static void run(Path home, TrustedSources sources) {
        Path archives = home.toAbsolutePath().resolve("cache/archives");
        if (!Files.isDirectory(archives)) {
            return;
        }
        for (TrustedSource source : sources.all()) {
            if (source.location().toString().startsWith(archives.toUri().toString())) {
                Path from = Path.of(source.location());
                Path to = home.toAbsolutePath().resolve("data/archives").resolve(archives.relativize(from));
                try {
                    move(source, from, to, sources);
                } catch (IOException | UncheckedIOException | RepositoryException e) {
                    LOG.log(
                            Level.WARNING,
                            "the archive {0} stays in use; it cannot be copied to {1}: {2}",
                            from,
                            to,
                            e);
                }
            }
        }
    }

    private static void move(TrustedSource source, Path from, Path to, TrustedSources sources)
            throws IOException, RepositoryException {
        AtomicFiles.createFolders(to);
        if (sources.get(to.toUri()).isEmpty()) {
            List<Path> files;
            try (Stream<Path> all = Files.walk(from)) {
                files = all.filter(Files::isRegularFile).toList();
            }
            for (Path file : files) {
                Path copy = to.resolve(from.relativize(file));
                AtomicFiles.createFolders(copy.getParent());
                try (InputStream in = Files.newInputStream(file)) {
                    AtomicFiles.write(copy, in::transferTo);
                }
            }
            sources.put(new TrustedSource(to.toUri(), source.publisher(), source.sequence(), source.sha256()));
        }
        sources.remove(source.location());
        LOG.log(Level.INFO, "migrated an imported archive from format 1 to {0}; the old files are in {1}", to, from);
    }
}
