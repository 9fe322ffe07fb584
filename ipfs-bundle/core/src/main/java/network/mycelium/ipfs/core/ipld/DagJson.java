package network.mycelium.ipfs.core.ipld;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.core.ipld.Ipld.Bool;
import network.mycelium.ipfs.core.ipld.Ipld.Bytes;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Int;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.ipfs.core.ipld.Ipld.Link;
import network.mycelium.ipfs.core.ipld.Ipld.Null;
import network.mycelium.ipfs.core.ipld.Ipld.Real;
import network.mycelium.ipfs.core.ipld.Ipld.Text;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.JsonText;

/// JSON with links and bytes (ipld: dag-json): `{"/": "CID"}` and `{"/": {"bytes": "BASE64"}}`. Written in one form,
/// with keys by their bytes and no spaces; read with spaces too.
public final class DagJson {
    private static final String SLASH = "/";
    private static final String BYTES = "bytes";
    private static final int MAX_DIGITS = 400;

    private DagJson() {}

    // Writing.

    /// @throws IllegalArgumentException if a map looks like a link
    public static byte[] encode(Ipld value) {
        var out = new StringBuilder();
        write(value, out);
        return NameBytes.display(out.toString()).getBytes(StandardCharsets.UTF_8);
    }

    private static void write(Ipld value, StringBuilder out) {
        switch (value) {
            case Null() -> out.append("null");
            case Bool(boolean yes) -> out.append(yes);
            case Int(BigInteger number) -> out.append(number);
            case Real(double number) -> out.append(text(number));
            case Text(String text) -> write(text, out);
            case Bytes(byte[] bytes) -> {
                out.append("{\"/\":{\"bytes\":\"");
                out.append(Base64.getEncoder().withoutPadding().encodeToString(bytes));
                out.append("\"}}");
            }
            case Link(Cid cid) -> out.append("{\"/\":\"").append(cid).append("\"}");
            case Items(List<Ipld> items) -> {
                out.append('[');
                String comma = "";
                for (Ipld item : items) {
                    out.append(comma);
                    write(item, out);
                    comma = ",";
                }
                out.append(']');
            }
            case Fields(Map<String, Ipld> fields) -> write(fields, out);
        }
    }

    private static void write(Map<String, Ipld> fields, StringBuilder out) {
        if (fields.size() == 1 && fields.containsKey(SLASH)) {
            throw new IllegalArgumentException("A map whose only key is / would be read as a link");
        }
        out.append('{');
        String[] comma = {""};
        fields.entrySet().stream()
                .sorted((one, other) -> Text.compare(one.getKey(), other.getKey()))
                .forEach(field -> {
                    out.append(comma[0]);
                    write(field.getKey(), out);
                    out.append(':');
                    write(field.getValue(), out);
                    comma[0] = ",";
                });
        out.append('}');
    }

    private static void write(String text, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\b' -> out.append("\\b");
                case '\f' -> out.append("\\f");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (c < ' ') {
                        out.append("\\u%04x".formatted((int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }

    /// As ECMAScript writes numbers, but that a whole one keeps its point: else it would be read as an integer.
    static String text(double value) {
        BigDecimal exact = shortest(value);
        String sign = 1 / value < 0 ? "-" : "";
        String digits = exact.unscaledValue().toString();
        int point = digits.length() - exact.scale();
        if (exact.signum() == 0) {
            return sign + "0.0";
        }
        if (point > 21 || point <= -6) {
            String rest = digits.length() > 1 ? "." + digits.substring(1) : "";
            return "%s%s%se%s%d".formatted(sign, digits.charAt(0), rest, point > 0 ? "+" : "", point - 1);
        }
        if (point <= 0) {
            return sign + "0." + "0".repeat(-point) + digits;
        }
        return digits.length() <= point
                ? sign + digits + "0".repeat(point - digits.length()) + ".0"
                : sign + digits.substring(0, point) + "." + digits.substring(point);
    }

    /// Java writes two digits at least, where one may do.
    private static BigDecimal shortest(double value) {
        BigDecimal two = new BigDecimal(Double.toString(Math.abs(value))).stripTrailingZeros();
        BigDecimal one = two.round(new MathContext(1));
        return one.doubleValue() == Math.abs(value) ? one.stripTrailingZeros() : two;
    }

    // Reading.

    /// @throws IllegalArgumentException if the bytes are not exactly one value
    public static Ipld decode(byte[] bytes) {
        String text;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("Invalid dag-json: it is not UTF-8", e);
        }
        try {
            return ipld(JsonText.parse(
                    text, new JsonText.Options().maxDepth(DagCbor.MAX_DEPTH).numbers(DagJson::number)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Invalid dag-json: " + e.getMessage(), e);
        }
    }

    private static Ipld number(String digits) {
        if (digits.length() > MAX_DIGITS) {
            throw new IllegalArgumentException("a number has more than %d digits".formatted(MAX_DIGITS));
        }
        return digits.matches("-?[0-9]+") ? new Int(new BigInteger(digits)) : new Real(Double.parseDouble(digits));
    }

    /// Loops, because streams would take far more of the stack for each level.
    private static Ipld ipld(Object json) {
        return switch (json) {
            case null -> new Null();
            case Boolean value -> new Bool(value);
            case String text -> new Text(text);
            case List<?> list -> {
                List<Ipld> items = new ArrayList<>();
                for (Object item : list) {
                    items.add(ipld(item));
                }
                yield new Items(items);
            }
            case Map<?, ?> map -> {
                Map<String, Ipld> fields = new LinkedHashMap<>();
                for (Map.Entry<?, ?> field : map.entrySet()) {
                    fields.put((String) field.getKey(), ipld(field.getValue()));
                }
                yield special(fields);
            }
            default -> (Ipld) json;
        };
    }

    /// Links and bytes look like maps.
    private static Ipld special(Map<String, Ipld> fields) {
        if (fields.size() != 1 || !fields.containsKey(SLASH)) {
            return new Fields(fields);
        }
        return switch (fields.get(SLASH)) {
            case Text(String cid) -> new Link(Cid.parse(cid));
            case Fields(Map<String, Ipld> inner)
            when inner.size() == 1 && inner.get(BYTES) instanceof Text(String base64) ->
                new Bytes(Base64.getDecoder().decode(base64));
            default -> throw new IllegalArgumentException("the key / is reserved for links and bytes");
        };
    }
}
