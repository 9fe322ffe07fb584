package network.mycelium.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/// A bundle on the class path: a jar, or a directory of classes that bnd wrote a manifest into.
record ClassPathBundle(Path path, Attributes headers) {
    /// @return empty if it is no bundle, or the framework itself
    static Optional<ClassPathBundle> read(Path path) throws IOException {
        Manifest manifest = manifest(path);
        if (manifest == null) {
            return Optional.empty();
        }
        var bundle = new ClassPathBundle(path, manifest.getMainAttributes());
        String name = bundle.header("Bundle-SymbolicName");
        return name.isEmpty() || name.matches("org\\.apache\\.felix\\.framework|osgi\\.core|org\\.osgi\\.framework.*")
                ? Optional.empty()
                : Optional.of(bundle);
    }

    /// @return the packages of a jar that is not a bundle; empty for anything else
    static List<String> plainPackages(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return List.of();
        }
        try (var jar = new JarFile(path.toFile())) {
            Manifest manifest = jar.getManifest();
            if (manifest != null && manifest.getMainAttributes().getValue("Bundle-SymbolicName") != null) {
                return List.of();
            }
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class") && name.contains("/"))
                    .map(name -> name.substring(0, name.lastIndexOf('/')).replace('/', '.'))
                    .distinct()
                    .toList();
        }
    }

    private static Manifest manifest(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            Path file = path.resolve(JarFile.MANIFEST_NAME);
            if (!Files.exists(file)) {
                return null;
            }
            try (InputStream in = Files.newInputStream(file)) {
                return new Manifest(in);
            }
        }
        if (!Files.exists(path)) {
            return null;
        }
        try (var jar = new JarFile(path.toFile())) {
            return jar.getManifest();
        }
    }

    /// Whether it does something by itself, and does not just have packages for others.
    boolean isActive() {
        return !header("Bundle-Activator").isEmpty()
                || !header("Service-Component").isEmpty();
    }

    /// Without what only matters to a bundle of its own; empty if there is none.
    String header(String name) {
        String value = headers.getValue(name);
        return value == null ? "" : value.replaceAll(";uses:=\"[^\"]*\"", "");
    }
}
