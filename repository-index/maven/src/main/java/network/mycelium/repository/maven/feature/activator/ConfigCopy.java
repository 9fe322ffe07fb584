package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/// The file `PID.cfg` that Karaf writes for a `<config>`, and that some bundles read themselves. Its header has a
/// checksum of each line, by which the node takes only edited and added lines as the operator's settings.
public final class ConfigCopy {
    private static final String HEADER = """
            # A copy of the settings. A line that you edit or add overrides its setting, and ends the updates here.
            # Checksums of the copied lines:%s
            """;

    private ConfigCopy() {}

    static String fileName(String pid) {
        return (pid.matches("[^-]*~.*") ? pid.replaceFirst("~", "-") : pid) + ".cfg";
    }

    static boolean isOne(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.equals(withHeader(text.lines().skip(2).toList()));
    }

    /// Does nothing if the operator or a `<configfile>` has written the file.
    static void write(Path file, Map<String, String> values) throws IOException {
        String text = withHeader(values.entrySet().stream()
                .map(one -> line(one.getKey(), one.getValue()))
                .toList());
        if (Files.notExists(file) || (isOne(file) && !Files.readString(file).equals(text))) {
            KarafHome.write(file, text.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /// Deletes a copy. One that was edited becomes the operator's whole, because its other lines have no source now.
    static void release(Path file) throws IOException {
        if (isOne(file)) {
            Files.delete(file);
        } else if (Files.isRegularFile(file)) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            String own = text.replaceAll("(?m)^# (A copy of the settings|Checksums of the copied lines:).*\\R", "");
            if (!own.equals(text)) {
                KarafHome.write(file, own.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
    }

    /// A placeholder is escaped as Karaf does, so that it survives an edit of its line.
    private static String line(String key, String value) {
        return escaped(key).replaceAll("[ =:#!]", "\\\\$0") + " = "
                + escaped(value.replaceAll("\\$\\{([^}]*)}", "\\$\\\\{$1\\\\}")).replaceFirst("^ ", "\\\\ ");
    }

    private static String withHeader(List<String> lines) {
        var checksums = new StringBuilder();
        var body = new StringBuilder();
        for (String line : lines) {
            var checksum = new CRC32();
            checksum.update(line.strip().getBytes(StandardCharsets.UTF_8));
            checksums.append(" %08x".formatted(checksum.getValue()));
            body.append(line).append('\n');
        }
        return HEADER.formatted(checksums) + body;
    }

    /// In ASCII, because its readers assume different encodings.
    private static String escaped(String text) {
        var escaped = new StringBuilder();
        text.chars()
                .forEach(c -> escaped.append(
                        c == '\\' ? "\\\\" : c < ' ' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c)));
        return escaped.toString();
    }
}
