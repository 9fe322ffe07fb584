package network.mycelium.distribution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;

/// Keeps the rewritten jars of the last build, so that the next one rewrites only those that have changed.
final class JarCache {
    /// Changes a jar in place. The same input must give the same bytes.
    interface Rewrite {
        void apply(Path jar) throws IOException;
    }

    private final Path directory;
    private final String tools;
    private final Set<Path> used = ConcurrentHashMap.newKeySet();

    /// @param code the classes that rewrite, as a jar or a directory; other code or another Java invalidates the cache
    JarCache(Path directory, Path code) throws IOException {
        this.directory = Files.createDirectories(directory);
        var digests = new StringBuilder(Runtime.version().toString());
        try (Stream<Path> files = Files.walk(code)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                digests.append(Sha256.of(file));
            }
        }
        this.tools = digests.toString();
    }

    /// Rewrites the jars on all CPUs.
    void rewrite(List<Path> jars, Rewrite rewrite) throws IOException {
        try {
            jars.parallelStream().forEach(jar -> rewrite(jar, rewrite));
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void rewrite(Path jar, Rewrite rewrite) {
        try {
            String key = tools + Sha256.of(jar);
            Path kept = directory.resolve(Sha256.of(key.getBytes(StandardCharsets.UTF_8)));
            used.add(kept);
            if (Files.exists(kept)) {
                Files.write(jar, Files.readAllBytes(kept));
            } else {
                rewrite.apply(jar);
                AtomicFiles.write(kept, Files.readAllBytes(jar));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot rewrite %s: %s".formatted(jar, e), e);
        }
    }

    /// Deletes what this build did not use.
    void prune() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(one -> !used.contains(one)).toList()) {
                Files.delete(file);
            }
        }
    }
}
