package network.mycelium.kubernetes.core.schema.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Interprets scalars as kubectl does, by the rules of YAML 1.1: `0644` is 420 and `yes` is true.
final class YamlScalars {
    private static final String TAG = "tag:yaml.org,2002:";
    private static final int MAX_NUMBER_LENGTH = 400;
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[oO]?([0-7]+)|0[bB]([01]+)|(0|[1-9][0-9]*))");
    private static final int[] RADIX_OF_GROUP = {0, 0, 16, 8, 2, 10};
    private static final Pattern FRACTION = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final double MAX_INTEGRAL = 1e18;

    private YamlScalars() {}

    /// @throws IllegalArgumentException if JSON cannot express the value, or it contradicts its tag
    static Object value(String text, boolean plain, String tag) {
        if (!tag.startsWith(TAG)) {
            return plain ? plain(text) : text;
        }
        String type = tag.substring(TAG.length());
        Object value = plain(text);
        boolean fits = switch (type) {
            case "int" -> value instanceof Long;
            case "float" -> value instanceof Number;
            case "bool" -> value instanceof Boolean;
            case "null" -> value == null;
            default -> {
                value = type.equals("binary")
                        ? new String(Base64.getMimeDecoder().decode(text), UTF_8)
                        : text;
                yield true;
            }
        };
        if (!fits) {
            throw new IllegalArgumentException("the value is not a !!" + type);
        }
        return value;
    }

    private static Object plain(String text) {
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> null;
            case "y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE" -> true;
            case "n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE" -> false;
            default ->
                text.length() <= MAX_NUMBER_LENGTH && "+-.0123456789".indexOf(text.charAt(0)) >= 0
                        ? number(text)
                        : text;
        };
    }

    private static Object number(String text) {
        if (NOT_FINITE.matcher(text).matches()) {
            throw new IllegalArgumentException("JSON has no number %s; put it in quotes".formatted(text));
        }
        String digits = text.replace("_", "");
        Matcher integer = INTEGER.matcher(digits);
        if (integer.matches()) {
            int group = 2;
            while (integer.group(group) == null) {
                group++;
            }
            var value = new BigInteger(integer.group(1) + integer.group(group), RADIX_OF_GROUP[group]);
            if (value.bitLength() < Long.SIZE) {
                return value.longValue();
            }
        }
        double fraction = FRACTION.matcher(digits).matches() ? Double.parseDouble(digits) : Double.NaN;
        if (!Double.isFinite(fraction)) {
            return text;
        }
        // JSON has one spelling for 1.0 and 1.
        return fraction == Math.rint(fraction) && Math.abs(fraction) < MAX_INTEGRAL
                ? (Object) (long) fraction
                : (Object) fraction;
    }
}
