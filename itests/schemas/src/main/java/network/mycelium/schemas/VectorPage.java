package network.mycelium.schemas;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The test vectors of a page of `docs/protocols/`, compared with what the code writes, so that page and code cannot
/// differ. With the system property `vectors.record` they are written into the page instead.
///
/// ````
/// ```values
/// NAME HEX
/// ```
/// ```vector FILE MESSAGE NAME
/// what the message says, a line for each field
///
/// HEX
/// ```
/// ````
public final class VectorPage {
    private static final Pattern VALUES = Pattern.compile("(?ms)^```values\\n(.*?)^```$");
    private static final Pattern VECTOR = Pattern.compile("(?ms)^```vector (\\S+) (\\S+) (\\S+)\\n.*?^```$");
    private static final int WIDTH = 120;

    private VectorPage() {}

    /// @param page its file's name
    /// @param written what the code writes, by the names that the page gives it
    /// @throws AssertionError if the page has others, or lacks one
    public static void check(String page, Map<String, byte[]> written) throws IOException {
        Path file = file(page);
        String found = Files.readString(file);
        Set<String> named = new TreeSet<>();
        String right = VALUES.matcher(found).replaceAll(block -> {
            var lines = new StringBuilder("```values\n");
            block.group(1).lines().map(line -> line.split(" ")[0]).forEach(name -> {
                named.add(name);
                lines.append(name).append(' ').append(hex(written, name)).append('\n');
            });
            return Matcher.quoteReplacement(lines + "```");
        });
        right = VECTOR.matcher(right).replaceAll(block -> {
            String name = block.group(3);
            named.add(name);
            String said = shown(Schema.of(block.group(1)), block.group(2), written.get(name));
            String hex = hex(written, name).replaceAll("(.{" + WIDTH + "})(?=.)", "$1\n");
            return Matcher.quoteReplacement(
                    "```vector %s %s %s\n%s\n%s\n```".formatted(block.group(1), block.group(2), name, said, hex));
        });
        if (!named.equals(written.keySet())) {
            throw new AssertionError("%s has the vectors %s, the code %s".formatted(page, named, written.keySet()));
        }
        if (Boolean.getBoolean("vectors.record")) {
            Files.writeString(file, right);
        } else if (!right.equals(found)) {
            throw new AssertionError("%s differs from what the code writes; -Dvectors.record=true updates it:\n%s"
                    .formatted(page, firstDifference(found, right)));
        }
    }

    /// The path of a page, in the checkout that contains the working directory.
    public static Path file(String page) {
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            Path file = at.resolve("docs/protocols").resolve(page);
            if (Files.exists(file)) {
                return file;
            }
        }
        throw new IllegalArgumentException("There is no docs/protocols/%s above %s"
                .formatted(page, Path.of("").toAbsolutePath()));
    }

    private static String hex(Map<String, byte[]> written, String name) {
        byte[] bytes = written.get(name);
        if (bytes == null) {
            throw new AssertionError("The code has no vector %s, but %s".formatted(name, written.keySet()));
        }
        return HexFormat.of().formatHex(bytes);
    }

    private static String firstDifference(String found, String right) {
        List<String> lines = found.lines().toList();
        List<String> others = right.lines().toList();
        int line = 0;
        while (line < lines.size() && line < others.size() && lines.get(line).equals(others.get(line))) {
            line++;
        }
        return "line %d: %s".formatted(line + 1, line < others.size() ? others.get(line) : "the end");
    }

    private static String shown(Schema schema, String type, byte[] bytes) {
        try {
            var out = new StringBuilder();
            show(DynamicMessage.parseFrom(schema.message(type), bytes == null ? new byte[0] : bytes), "", out);
            return out.toString();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(
                    "This is no %s: %s".formatted(type, HexFormat.of().formatHex(bytes)), e);
        }
    }

    private static void show(Message message, String indent, StringBuilder out) {
        if (!message.getUnknownFields().asMap().isEmpty()) {
            throw new AssertionError("%s has no fields %s"
                    .formatted(
                            message.getDescriptorForType().getName(),
                            message.getUnknownFields().asMap().keySet()));
        }
        Comparisons.fields(message).forEach((field, value) -> {
            for (Object each : value instanceof List<?> list ? list : List.of(value)) {
                out.append(indent).append(field.getName()).append(':');
                if (each instanceof Message inner) {
                    out.append('\n');
                    show(inner, indent + "  ", out);
                } else {
                    out.append(' ').append(text(field, each)).append('\n');
                }
            }
        });
    }

    private static String text(FieldDescriptor field, Object value) {
        return switch (value) {
            case ByteString bytes -> HexFormat.of().formatHex(bytes.toByteArray());
            case EnumValueDescriptor constant -> constant.getName();
            case Integer number when field.getType() == FieldDescriptor.Type.UINT32 -> Integer.toUnsignedString(number);
            case Long number -> Long.toUnsignedString(number);
            default -> String.valueOf(value);
        };
    }
}
