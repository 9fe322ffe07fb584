package network.mycelium.distribution;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// Prepares a jar of the core: leaves out the classes that a node never uses and the names of local variables, and
/// applies the [Desugarer]. Everything else stays as it is; the same input gives the same bytes.
final class JarTrimmer {
    /// H2's web console, its full text search, and its texts in other languages than English.
    private static final Predicate<String> UNUSED_OF_H2 = name -> name.startsWith("org/h2/server/web/")
            || name.startsWith("org/h2/fulltext/")
            || name.startsWith("org/h2/res/") && !name.equals("org/h2/res/_messages_en.prop");

    /// Resources of H2 are in an archive within the archive.
    private static final String H2_RESOURCES = "org/h2/util/data.zip";

    /// BouncyCastle's curves and digests other than those that libp2p has.
    private static final Predicate<String> UNUSED_OF_CURVES = name -> name.startsWith("org/bouncycastle/util/test/")
            || name.startsWith("org/bouncycastle/math/ec/custom/sec/") && !name.contains("SecP256K1")
            || name.startsWith("org/bouncycastle/crypto/digests/")
                    && !name.matches(".*/(SHA256|SHA512|General|Long|Encodable|Utils|SHAKE|Keccak).*");

    /// OSGI-OPT has the sources of OSGi's own bundles.
    private static final Predicate<String> UNUSED =
            UNUSED_OF_H2.or(UNUSED_OF_CURVES).or(name -> name.startsWith("OSGI-OPT/"));

    private static final String CLASS = ".class";
    private static final Pattern VERSIONED = Pattern.compile("META-INF/versions/\\d+/(.*)\\.class");
    private static final Pattern CURVE_CLASS = Pattern.compile("org[./]bouncycastle[./][\\w$./]+");

    private record Entry(String name, LocalDateTime time, byte[] content) {}

    private JarTrimmer() {}

    static void trim(Path jar) throws IOException {
        Files.write(jar, trim(Files.readAllBytes(jar)));
    }

    private static byte[] trim(byte[] archive) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (var in = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry; (entry = in.getNextEntry()) != null; ) {
                if (!UNUSED.test(entry.getName())) {
                    entries.add(new Entry(entry.getName(), entry.getTimeLocal(), content(entry.getName(), in)));
                }
            }
        }
        Set<String> unreachable = unreachableCurves(entries);
        entries.removeIf(entry -> unreachable.contains(entry.name()));
        var bytes = new ByteArrayOutputStream(archive.length);
        try (var out = new ZipOutputStream(bytes)) {
            out.setLevel(9);
            for (Entry entry : desugared(entries)) {
                var kept = new ZipEntry(entry.name());
                kept.setTimeLocal(entry.time());
                out.putNextEntry(kept);
                out.write(entry.content());
            }
        }
        return bytes.toByteArray();
    }

    private static List<Entry> desugared(List<Entry> entries) {
        Map<String, byte[]> classes = new HashMap<>();
        for (Entry entry : entries) {
            if (entry.name().endsWith(CLASS) && !entry.name().startsWith("META-INF/")) {
                classes.put(entry.name().substring(0, entry.name().length() - CLASS.length()), entry.content());
            }
        }
        // A class for a later Java release could replace a nest host, and would not list the new members.
        entries.stream()
                .map(entry -> VERSIONED.matcher(entry.name()))
                .filter(Matcher::matches)
                .forEach(versioned -> classes.remove(versioned.group(1)));
        Map<String, Entry> all = new LinkedHashMap<>();
        entries.forEach(entry -> all.put(entry.name(), entry));
        Desugarer.desugar(classes)
                .forEach((name, content) -> all.put(
                        name + CLASS, new Entry(name + CLASS, entries.getFirst().time(), content)));
        return List.copyOf(all.values());
    }

    /// BouncyCastle's classes that no other class of the jar refers to, directly or through others.
    private static Set<String> unreachableCurves(List<Entry> entries) {
        Map<String, Entry> unreached = new HashMap<>();
        Queue<Entry> reached = new ArrayDeque<>();
        for (Entry entry : entries) {
            if (entry.name().endsWith(CLASS)) {
                if (CURVE_CLASS.matcher(entry.name()).lookingAt()) {
                    unreached.put(entry.name(), entry);
                } else {
                    reached.add(entry);
                }
            }
        }
        while (!reached.isEmpty() && !unreached.isEmpty()) {
            Matcher names = CURVE_CLASS.matcher(new String(reached.remove().content(), StandardCharsets.ISO_8859_1));
            while (names.find()) {
                Entry next = unreached.remove(names.group().replace('.', '/') + CLASS);
                if (next != null) {
                    reached.add(next);
                }
            }
        }
        return unreached.keySet();
    }

    private static byte[] content(String name, InputStream in) throws IOException {
        byte[] content = in.readAllBytes();
        if (name.endsWith(CLASS)) {
            return LocalVariableStripper.strip(content);
        }
        return name.equals(H2_RESOURCES) ? trim(content) : content;
    }
}
