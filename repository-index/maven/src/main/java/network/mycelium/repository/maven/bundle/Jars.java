package network.mycelium.repository.maven.bundle;

import aQute.bnd.header.Parameters;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.osgi.framework.Constants;

/// Reads manifests, and writes jars whose bytes depend on their content alone.
public final class Jars {
    private static final LocalDateTime TIME = LocalDateTime.of(2020, 1, 1, 0, 0);
    /// A jar's signature covers its manifest, so it does not survive a new one.
    private static final Pattern REPLACED =
            Pattern.compile("(?i)META-INF/(MANIFEST\\.MF|SIG-[^/]*|[^/]*\\.(SF|RSA|DSA|EC))");

    private Jars() {}

    /// The main headers, sorted; empty if there is no manifest.
    public static Map<String, String> headers(Path jar) throws IOException {
        try (var file = new JarFile(jar.toFile(), false)) {
            return headers(file.getManifest());
        }
    }

    static Map<String, String> headers(Manifest manifest) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (manifest != null) {
            manifest.getMainAttributes().forEach((name, value) -> headers.put(name.toString(), value.toString()));
        }
        return headers;
    }

    public static boolean isBundle(Map<String, String> headers) {
        return headers.containsKey(Constants.BUNDLE_SYMBOLICNAME);
    }

    public static String symbolicName(Map<String, String> headers) {
        return headers.get(Constants.BUNDLE_SYMBOLICNAME).split(";", 2)[0].strip();
    }

    static Parameters clauses(Map<String, String> headers, String name) {
        return new Parameters(headers.getOrDefault(name, ""), null, true);
    }

    /// Copies a jar with other main headers.
    static void copy(Path from, Map<String, String> headers, Path to) throws IOException {
        try (var in = new ZipFile(from.toFile());
                ZipOutputStream out = create(headers, to)) {
            Set<String> names = new HashSet<>();
            for (ZipEntry entry : in.stream().toList()) {
                if (!REPLACED.matcher(entry.getName()).matches() && names.add(entry.getName())) {
                    begin(out, entry.getName());
                    try (InputStream content = in.getInputStream(entry)) {
                        content.transferTo(out);
                    }
                }
            }
        }
    }

    public static void write(Map<String, String> headers, Map<String, byte[]> files, Path to) throws IOException {
        try (ZipOutputStream out = create(headers, to)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                begin(out, file.getKey());
                out.write(file.getValue());
            }
        }
    }

    private static ZipOutputStream create(Map<String, String> headers, Path to) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        new TreeMap<>(headers).forEach(manifest.getMainAttributes()::putValue);
        var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)));
        try {
            begin(out, JarFile.MANIFEST_NAME);
            manifest.write(out);
            return out;
        } catch (IOException e) {
            out.close();
            throw e;
        }
    }

    private static void begin(ZipOutputStream out, String name) throws IOException {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(TIME);
        out.putNextEntry(entry);
    }
}
