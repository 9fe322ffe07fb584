package network.mycelium.capsules.wasm;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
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
                try (InputStream in = bundle.getEntry(name).openStream()) {
                    in.transferTo(jar);
                }
            }
        }
        String hash = Sha256.of(bytes.toByteArray());
        Path file = Files.createDirectories(directory).resolve("engine.jar");
        AtomicFiles.clean(directory);
        if (!Files.exists(file) || !Sha256.of(file).equals(hash)) {
            AtomicFiles.write(file, bytes.toByteArray());
        }
        return new Engine(file.toAbsolutePath().toString(), hash.substring(0, 16));
    }
}
