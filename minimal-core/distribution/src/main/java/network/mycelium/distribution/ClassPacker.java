package network.mycelium.distribution;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Moves the classes of a bundle into one embedded jar. They are then compressed together, which saves a third
/// of their size. The framework extracts that jar when it loads the bundle. The same input gives the same bytes.
final class ClassPacker {
    private static final String CLASS_PATH = "Bundle-ClassPath";
    private static final String CLASSES = "classes.jar";
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private ClassPacker() {}

    static void pack(Path bundle) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var jar = new JarFile(bundle.toFile());
                var out = new ZipOutputStream(packed)) {
            if (jar.getEntry(CLASSES) != null) {
                return;
            }
            out.setLevel(Deflater.BEST_COMPRESSION);
            var manifest = new Manifest(jar.getManifest());
            Attributes headers = manifest.getMainAttributes();
            headers.putValue(CLASS_PATH, Objects.requireNonNullElse(headers.getValue(CLASS_PATH), ".") + "," + CLASSES);
            out.putNextEntry(entry(JarFile.MANIFEST_NAME));
            manifest.write(out);
            // A directory without them is empty when its classes have moved.
            List<String> resources = jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> !name.endsWith("/") && !isClass(name))
                    .toList();
            List<? extends ZipEntry> entries = jar.stream()
                    .filter(entry -> !entry.getName().equals(JarFile.MANIFEST_NAME))
                    .filter(entry -> !entry.isDirectory()
                            || resources.stream().anyMatch(name -> name.startsWith(entry.getName())))
                    .toList();
            var classes = new ByteArrayOutputStream();
            try (var inner = new ZipOutputStream(classes)) {
                for (ZipEntry entry : entries) {
                    byte[] content = jar.getInputStream(entry).readAllBytes();
                    if (isClass(entry.getName())) {
                        byte[] stripped = LocalVariableStripper.strip(content);
                        inner.putNextEntry(uncompressed(entry.getName(), stripped));
                        inner.write(stripped);
                    } else {
                        out.putNextEntry(entry(entry.getName()));
                        out.write(content);
                    }
                }
            }
            out.putNextEntry(entry(CLASSES));
            classes.writeTo(out);
        }
        Files.write(bundle, packed.toByteArray());
    }

    private static boolean isClass(String name) {
        return name.endsWith(".class") && !name.startsWith("META-INF/");
    }

    private static ZipEntry entry(String name) {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(TIME);
        return entry;
    }

    private static ZipEntry uncompressed(String name, byte[] content) {
        var checksum = new CRC32();
        checksum.update(content);
        ZipEntry entry = entry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        return entry;
    }
}
