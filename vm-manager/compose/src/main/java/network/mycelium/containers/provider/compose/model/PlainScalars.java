package network.mycelium.containers.provider.compose.model;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a scalar without quotes as Compose does: `0644` is octal, and `no` stays text.
final class PlainScalars {
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(0[xX][0-9a-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9]\\d*)");
    private static final Pattern FRACTION = Pattern.compile("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d{1,2})?");
    private static final int LONGEST_NUMBER = 64;

    private PlainScalars() {}

    static Object resolve(String text) {
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> null;
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            default -> text.startsWith("_") || text.length() > LONGEST_NUMBER ? text : number(text);
        };
    }

    private static Object number(String text) {
        String digits = text.replace("_", "");
        Matcher integer = INTEGER.matcher(digits);
        if (!integer.matches()) {
            return FRACTION.matcher(digits).matches() ? Double.valueOf(digits) : text;
        }
        String body = integer.group(2).toLowerCase(Locale.ROOT);
        int radix = body.startsWith("0x") ? 16 : body.startsWith("0b") ? 2 : body.startsWith("0") ? 8 : 10;
        var number = new BigInteger(integer.group(1) + body.replaceFirst("^0[xob]", ""), radix);
        return number.bitLength() < Long.SIZE ? number.longValue() : text;
    }
}
