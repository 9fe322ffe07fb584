package network.mycelium.node.provider.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.text.TextFile;
import org.apache.felix.utils.properties.InterpolationHelper;
import org.apache.felix.utils.properties.TypedProperties;

/// Reads a `.cfg` file with the library that Karaf reads it with.
final class KarafFile {
    static final String SUFFIX = ".cfg";
    private static final String ENVIRONMENT = "env:";
    private static final String CHECKSUMS = "# Checksums of the copied lines:";

    private KarafFile() {}

    /// `FACTORY-NAME.cfg` and `FACTORY~NAME.cfg` are both the PID `FACTORY~NAME`.
    static String pid(String fileName) {
        String name = fileName.substring(0, fileName.length() - SUFFIX.length());
        return name.contains("~") ? name : name.replaceFirst("(?<=.)-", "~");
    }

    /// Whether it is a feature's copy of its configuration, in which no setting is edited or added.
    static boolean isCopy(byte[] content) throws IOException {
        String text = text(content);
        Predicate<String> isCopied = copiedLines(text);
        return text.contains(CHECKSUMS)
                && text.lines().allMatch(line -> line.strip().matches("([#!].*)?") || isCopied.test(line));
    }

    /// See docs/formats.md.
    private static Predicate<String> copiedLines(String text) {
        Set<String> checksums = text.lines()
                .filter(line -> line.startsWith(CHECKSUMS))
                .flatMap(line -> Stream.of(line.substring(CHECKSUMS.length()).split(" ")))
                .collect(Collectors.toSet());
        return line -> {
            var checksum = new CRC32();
            checksum.update(line.strip().getBytes(StandardCharsets.UTF_8));
            return checksums.contains("%08x".formatted(checksum.getValue()));
        };
    }

    /// @param properties returns a framework or system property, or null
    /// @throws IOException with what is wrong, as the rest of a sentence about the file
    static Map<String, Object> read(byte[] content, UnaryOperator<String> properties) throws IOException {
        UnaryOperator<String> variables = name -> name.startsWith(ENVIRONMENT)
                ? System.getenv(name.substring(ENVIRONMENT.length()))
                : properties.apply(name);
        String text = text(content);
        // The keys of a configuration are case-insensitive.
        Map<String, Object> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try {
            if (text.startsWith("<")) {
                values.putAll(xml(content, variables));
            } else {
                // An edited line may refer to a copied one.
                var copied = new Properties();
                Map<Boolean, String> parts =
                        text.lines().collect(Collectors.partitioningBy(copiedLines(text), Collectors.joining("\n")));
                copied.load(new StringReader(parts.get(true)));
                var file = new TypedProperties(
                        (_, _, name) -> copied.containsKey(name) ? copied.getProperty(name) : variables.apply(name));
                file.load(new StringReader(copied.isEmpty() ? text : parts.get(false)));
                for (String key : file.keySet()) {
                    values.put(key, value(file, key));
                }
            }
        } catch (RuntimeException e) {
            throw new IOException("it is invalid: " + e.getMessage(), e);
        } catch (StackOverflowError e) {
            throw new IOException("it is invalid: its ${...} placeholders refer to each other", e);
        }
        values.keySet().removeIf(key -> key.isEmpty() || Metatype.isReserved(key));
        return values;
    }

    private static Object value(TypedProperties file, String key) throws IOException {
        String problem =
                "the typed value of %s is invalid; expected one such as I\"8\" or [\"a\", \"b\"]".formatted(key);
        Object value;
        try {
            value = file.get(key);
        } catch (RuntimeException e) {
            throw new IOException(problem, e);
        }
        if (value == null) {
            throw new IOException(problem);
        }
        return value;
    }

    /// Karaf reads ISO 8859-1, so that is what a file is if it is not Unicode.
    private static String text(byte[] content) throws IOException {
        try {
            return TextFile.decode(content, "it");
        } catch (IOException e) {
            String latin = new String(content, StandardCharsets.ISO_8859_1);
            if (latin.indexOf('\0') >= 0) {
                throw e;
            }
            return latin;
        }
    }

    private static Map<String, String> xml(byte[] content, UnaryOperator<String> variables) throws IOException {
        var file = new Properties();
        file.loadFromXML(new ByteArrayInputStream(content));
        Map<String, String> values = new HashMap<>();
        file.stringPropertyNames().forEach(key -> values.put(key, file.getProperty(key)));
        InterpolationHelper.performSubstitution(values, variables::apply);
        return values;
    }
}
