package network.mycelium.capsules.wasm;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;

/// The code of the child processes.
///
/// @param version changes with that code, and so tells which compiled modules it can load
record Engine(String classPath, String version) {
    private static final int EARLIER_JARS = 2;

    /// Copies the classes of the verified bundle into a jar in `directory`, because a bundle need not be a file.
    static Engine extract(Bundle bundle, Path directory) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            jar.setLevel(Deflater.NO_COMPRESSION);
            int options = BundleWiring.LISTRESOURCES_LOCAL | BundleWiring.LISTRESOURCES_RECURSE;
            for (String name : new TreeSet<>(bundle.adapt(BundleWiring.class).listResources("/", "*.class", options))) {
                var entry = new ZipEntry(name);
                entry.setTime(0);
                jar.putNextEntry(entry);
                try (InputStream in = bundle.getResource(name).openStream()) {
                    in.transferTo(jar);
                }
            }
        }
        return store(bytes.toByteArray(), directory);
    }

    /// An update runs the new bundle beside the old one and may roll back, so the latest jars stay.
    static Engine store(byte[] jar, Path directory) throws IOException {
        String hash = Sha256.of(jar);
        String version = hash.substring(0, 16);
        Path file = Files.createDirectories(directory).resolve("engine-" + version + ".jar");
        AtomicFiles.clean(directory);
        if (!Files.exists(file) || !Sha256.of(file).equals(hash)) {
            AtomicFiles.write(file, jar);
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> obsolete = files.filter(other -> other.toString().endsWith(".jar") && !other.equals(file))
                    .sorted(Comparator.comparingLong(other -> -other.toFile().lastModified()))
                    .skip(EARLIER_JARS)
                    .toList();
            for (Path other : obsolete) {
                Files.deleteIfExists(other);
            }
        }
        return new Engine(file.toAbsolutePath().toString(), version);
    }
}
