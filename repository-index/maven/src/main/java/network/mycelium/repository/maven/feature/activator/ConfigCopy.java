package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.CRC32;

/// The file `PID.cfg` that Karaf writes for a `<config>`, and that some bundles read themselves. Its first line has a
/// checksum of the rest. While that is right, the node does not read the file as settings. Once it is edited, it is
/// the operator's.
public final class ConfigCopy {
    private static final String HEADER = "# A copy of the settings in effect. Edit it to override them. CRC-32 %08x\n";

    private ConfigCopy() {}

    static String fileName(String pid) {
        return (pid.matches("[^-]*~.*") ? pid.replaceFirst("~", "-") : pid) + ".cfg";
    }

    static boolean isOne(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.equals(withHeader(text.substring(text.indexOf('\n') + 1)));
    }

    /// Does nothing if the operator or a `<configfile>` has written the file.
    static void write(Path file, Map<String, String> values) throws IOException {
        var lines = new StringBuilder();
        values.forEach((key, value) -> lines.append(escaped(key).replaceAll("[ =:#!]", "\\\\$0"))
                .append(" = ")
                .append(escaped(value).replaceFirst("^ ", "\\\\ "))
                .append('\n'));
        String text = withHeader(lines.toString());
        if (Files.notExists(file) || (isOne(file) && !Files.readString(file).equals(text))) {
            KarafHome.write(file, text.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    static void delete(Path file) throws IOException {
        if (isOne(file)) {
            Files.delete(file);
        }
    }

    private static String withHeader(String lines) {
        var checksum = new CRC32();
        checksum.update(lines.getBytes(StandardCharsets.ISO_8859_1));
        return HEADER.formatted(checksum.getValue()) + lines;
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
