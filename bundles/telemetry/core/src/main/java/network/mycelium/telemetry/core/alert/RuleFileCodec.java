package network.mycelium.telemetry.core.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.TerminalText;

/// Writes a rule file as the body of a statement, which is its fields as compressed JSON, and as YAML.
public final class RuleFileCodec {
    /// The limit of a file's text, in bytes.
    public static final int MAX_TEXT = 1 << 20;

    private static final int MAX_BODY = 64 << 10;
    private static final Pattern PLAIN = Pattern.compile("(?!(?i:null|true|false|yes|no|on|off)$)\\w([\\w.:]*\\w)?");

    private RuleFileCodec() {}

    /// @throws IllegalArgumentException if the file is too large for a statement
    public static byte[] encode(RuleFile file) {
        byte[] json = Json.write(file.document()).getBytes(UTF_8);
        var body = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.BEST_COMPRESSION);
                var out = new DeflaterOutputStream(body, deflater)) {
            out.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (json.length > MAX_TEXT || body.size() > MAX_BODY) {
            throw new IllegalArgumentException(
                    "The rules take %d KiB, and %d KiB compressed. The limits are 1 MiB and 64 KiB. Split the file."
                            .formatted(json.length >> 10, body.size() >> 10));
        }
        return body.toByteArray();
    }

    /// @throws IllegalArgumentException if the body is invalid
    public static RuleFile decode(String name, byte[] body) {
        try (var in = new InflaterInputStream(new ByteArrayInputStream(body))) {
            byte[] json = in.readNBytes(MAX_TEXT + 1);
            if (json.length > MAX_TEXT) {
                throw new IllegalArgumentException("the rules exceed the limit of 1 MiB");
            }
            return RuleFile.parse(name, JsonText.parse(new String(json, UTF_8)));
        } catch (IOException e) {
            throw new IllegalArgumentException("the rules cannot be decompressed: " + e.getMessage(), e);
        }
    }

    /// The text of a file with the same rules. It is safe to print on a terminal.
    public static String yaml(RuleFile file) {
        var text = new StringBuilder();
        mapping(text, file.document(), "", "");
        return text.isEmpty() ? "groups: []" : text.toString().stripTrailing();
    }

    private static void mapping(StringBuilder text, Map<?, ?> fields, String firstIndent, String indent) {
        String start = firstIndent;
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            text.append(start).append(field.getKey()).append(':');
            start = indent;
            switch (field.getValue()) {
                case Map<?, ?> map when !map.isEmpty() -> mapping(text.append('\n'), map, indent + "  ", indent + "  ");
                case List<?> list when !list.isEmpty() -> items(text.append('\n'), list, indent + "  ");
                case String value -> text.append(scalar(value, indent + "  ")).append('\n');
                default -> text.append(' ').append(Json.write(field.getValue())).append('\n');
            }
        }
    }

    private static void items(StringBuilder text, List<?> items, String indent) {
        for (Object item : items) {
            if (item instanceof Map<?, ?> map) {
                mapping(text, map, indent + "- ", indent + "  ");
            } else {
                text.append(indent).append("- ").append(item).append('\n');
            }
        }
    }

    private static String scalar(String value, String indent) {
        if (PLAIN.matcher(value).matches()) {
            return " " + value;
        }
        boolean printable = TerminalText.block(value).equals(value) && !value.contains("\t");
        if (printable && !value.contains("\n")) {
            return " '" + value.replace("'", "''") + "'";
        }
        if (printable && value.equals(value.strip())) {
            return " |-\n" + indent + value.replace("\n", "\n" + indent);
        }
        return " " + TerminalText.line(Json.write(value));
    }
}
