package network.mycelium.telemetry.core.sensor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.telemetry.sensor.SensorListener.MAX_PAYLOAD;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.text.TextFile;

/// Turns a payload into named values.
public final class Payloads {
    static final int MAX_FIELDS = 128;
    static final int MAX_DEPTH = 8;
    static final int MAX_NAME = 128;
    private static final int EXCERPT = 200;
    private static final int HEX_EXCERPT = 32;
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d{1,64}+(\\.\\d{0,64}+)?|\\.\\d{1,64}+)(e[+-]?\\d{1,4})?");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

    private final Map<String, Double> values = new LinkedHashMap<>();
    private final String plainField;
    private final BigDecimal scale;

    private Payloads(String plainField, double scale) {
        this.plainField = plainField;
        this.scale = BigDecimal.valueOf(scale);
    }

    /// @param plainField the name of a value that has none
    /// @param scale multiplies numbers, but not booleans
    /// @return at least one finite value, by field
    /// @throws IllegalArgumentException with the reason, which does not quote the payload
    public static Map<String, Double> parse(byte[] payload, String plainField, double scale) {
        if (payload.length > MAX_PAYLOAD) {
            throw new IllegalArgumentException("it is larger than %d KiB".formatted(MAX_PAYLOAD >> 10));
        }
        String text = text(payload)
                .orElseThrow(() -> new IllegalArgumentException("it is binary, not UTF-8 text"))
                .strip();
        if (text.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        boolean json = "{[\"".indexOf(text.charAt(0)) >= 0;
        var parser = new Payloads(plainField, scale);
        parser.add(text.startsWith("[") ? plainField : "", json ? json(text) : text, 0);
        if (parser.values.isEmpty()) {
            throw new IllegalArgumentException(
                    json
                            ? "its JSON has no number, boolean, ON or OFF"
                            : "expected a number such as 21.5, true, false, ON, OFF or JSON");
        }
        return parser.values;
    }

    /// The start of a payload, for display. Binary content is given in hexadecimal.
    public static String excerpt(byte[] payload) {
        // A driver may have cut a huge payload inside a character.
        Optional<String> text = payload.length > MAX_PAYLOAD
                ? Optional.of(new String(payload, 0, 4 * EXCERPT + 4, UTF_8))
                : text(payload);
        return text.map(Payloads::shorten)
                .orElseGet(() -> "0x" + HexFormat.of().formatHex(payload, 0, Math.min(payload.length, HEX_EXCERPT))
                        + (payload.length > HEX_EXCERPT ? "..." : ""));
    }

    static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= EXCERPT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, EXCERPT)) + "...";
    }

    /// The part of a metric's name for a JSON key: lowercase letters and digits, with `_` for everything else.
    public static String fieldName(String key) {
        String lower = Normalizer.normalize(key, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
        return SEPARATORS.matcher(lower).replaceAll(" ").strip().replace(' ', '_');
    }

    private static Optional<String> text(byte[] payload) {
        byte[] bytes = TextFile.toUtf8(payload);
        // Firmware in C often sends the terminator of its string.
        int length = bytes.length > 1 && bytes[bytes.length - 1] == 0 ? bytes.length - 1 : bytes.length;
        try {
            String text =
                    UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length)).toString();
            return text.indexOf(0) < 0 ? Optional.of(text) : Optional.empty();
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    private static Object json(String text) {
        try {
            return JsonText.parse(text);
        } catch (IllegalArgumentException e) {
            String message = e.getMessage();
            if (message.startsWith("The JSON is nested")) {
                throw tooDeep();
            }
            // That message quotes the key.
            String reason = message.startsWith("The JSON has the name")
                    ? "a key appears twice"
                    : message.substring(message.indexOf(':') + 1, message.length() - 1)
                            .strip();
            throw new IllegalArgumentException("its JSON is invalid: " + reason, e);
        }
    }

    private static IllegalArgumentException tooDeep() {
        return new IllegalArgumentException("its JSON is nested deeper than %d levels".formatted(MAX_DEPTH));
    }

    private void add(String name, Object value, int depth) {
        if (depth > MAX_DEPTH) {
            throw tooDeep();
        }
        if (name.length() > MAX_NAME) {
            throw new IllegalArgumentException("a field's name is longer than %d characters".formatted(MAX_NAME));
        }
        switch (value) {
            case Map<?, ?> object ->
                object.forEach((key, inner) -> add(join(name, fieldName(key.toString())), inner, depth + 1));
            case List<?> array -> {
                for (int i = 0; i < array.size(); i++) {
                    add(join(name, Integer.toString(i)), array.get(i), depth + 1);
                }
            }
            case null -> {}
            default -> scalar(name, value.toString().strip().toLowerCase(Locale.ROOT), value instanceof Number);
        }
    }

    private static String join(String outer, String inner) {
        return outer.isEmpty() || inner.isEmpty() ? outer + inner : outer + "_" + inner;
    }

    private void scalar(String name, String text, boolean isNumber) {
        switch (text) {
            case "true", "on" -> put(name, 1);
            case "false", "off" -> put(name, 0);
            default -> {
                // In decimal, so that 21300 times 0.001 is exactly 21.3.
                double value = NUMBER.matcher(text).matches()
                        ? new BigDecimal(text).multiply(scale).doubleValue()
                        : Double.NaN;
                if (Double.isFinite(value)) {
                    put(name, value);
                } else if (isNumber) {
                    throw new IllegalArgumentException("a number is out of range");
                }
            }
        }
    }

    private void put(String name, double value) {
        String field = name.isEmpty() ? plainField : name;
        Double other = values.putIfAbsent(field, value);
        if (other != null && Double.compare(other, value) != 0) {
            throw new IllegalArgumentException("two keys differ only in letter case or punctuation");
        }
        if (values.size() > MAX_FIELDS) {
            throw new IllegalArgumentException("it has more than %d values".formatted(MAX_FIELDS));
        }
    }
}
