package network.mycelium.distribution;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// Applies the [Desugarer] to a jar. The same input gives the same bytes.
final class JarDesugarer {
    private static final String CLASS = ".class";
    private static final Pattern VERSIONED = Pattern.compile("META-INF/versions/\\d+/(.*)\\.class");
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private JarDesugarer() {}

    static void desugar(Path jar) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (var in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(jar)))) {
            for (ZipEntry entry; (entry = in.getNextEntry()) != null; ) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        Map<String, byte[]> changed = Desugarer.desugar(classes(entries));
        if (changed.isEmpty()) {
            return;
        }
        changed.forEach((name, content) -> entries.put(name + CLASS, content));
        try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                var written = new ZipEntry(entry.getKey());
                written.setTimeLocal(TIME);
                out.putNextEntry(written);
                out.write(entry.getValue());
            }
        }
    }

    /// The classes that may be rewritten, by internal name.
    private static Map<String, byte[]> classes(Map<String, byte[]> entries) {
        Map<String, byte[]> classes = new HashMap<>();
        entries.forEach((name, content) -> {
            if (name.endsWith(CLASS) && !name.startsWith("META-INF/")) {
                classes.put(name.substring(0, name.length() - CLASS.length()), content);
            }
        });
        // A class for a later Java release could replace a nest host, and would not list the new members.
        entries.keySet().stream()
                .map(VERSIONED::matcher)
                .filter(Matcher::matches)
                .forEach(versioned -> classes.remove(versioned.group(1)));
        return classes;
    }
}
