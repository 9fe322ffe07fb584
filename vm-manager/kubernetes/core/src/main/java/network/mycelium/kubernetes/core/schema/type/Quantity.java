package network.mycelium.kubernetes.core.schema.type;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An amount of a resource, such as `500m` or `1Gi`.
///
/// @param value rounded away from zero to nine decimal places
public record Quantity(BigDecimal value, Notation notation) {
    private static final Pattern SYNTAX = Pattern.compile(
            "([+-]?(?:[0-9]{1,40}(?:\\.[0-9]{0,40})?|\\.[0-9]{1,40}))(?:([KMGTPE])i|([numkMGTPE])|[eE]([+-]?[0-9]{1,2}))?");
    private static final String BINARY_PREFIXES = "KMGTPE";
    /// From 10^-9 in steps of 10^3.
    private static final String DECIMAL_PREFIXES = "num kMGTPE";
    private static final int NANO = 9;
    private static final BigDecimal KIBI = BigDecimal.valueOf(1024);

    /// The kind of suffix, which the canonical form keeps.
    public enum Notation {
        DECIMAL,
        BINARY,
        EXPONENT
    }

    /// Empty if the text is not a quantity.
    public static Optional<Quantity> parse(String text) {
        Matcher match = SYNTAX.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        var value = new BigDecimal(match.group(1));
        Notation notation = Notation.DECIMAL;
        if (match.group(2) != null) {
            notation = Notation.BINARY;
            value = value.multiply(KIBI.pow(BINARY_PREFIXES.indexOf(match.group(2)) + 1))
                    .min(BigDecimal.valueOf(Long.MAX_VALUE));
        } else if (match.group(3) != null) {
            value = value.scaleByPowerOfTen(3 * DECIMAL_PREFIXES.indexOf(match.group(3)) - NANO);
        } else if (match.group(4) != null) {
            notation = Notation.EXPONENT;
            value = value.scaleByPowerOfTen(Integer.parseInt(match.group(4)));
        }
        return Optional.of(new Quantity(value.setScale(NANO, RoundingMode.UP), notation));
    }

    /// The value of a normalized field; zero if it is absent.
    public static BigDecimal valueOf(String text) {
        return parse(text).map(Quantity::value).orElse(BigDecimal.ZERO);
    }

    Quantity roundedToMillis() {
        return new Quantity(value.setScale(3, RoundingMode.UP), notation);
    }

    /// The canonical form: an integer with the largest suffix that loses nothing.
    @Override
    public String toString() {
        if (value.signum() == 0) {
            return "0";
        }
        int exponent = -value.stripTrailingZeros().scale();
        if (notation == Notation.BINARY && exponent >= 0 && value.abs().compareTo(KIBI) >= 0) {
            BigInteger whole = value.toBigInteger();
            int power = Math.min(whole.getLowestSetBit() / 10, BINARY_PREFIXES.length());
            return whole.shiftRight(10 * power) + (power == 0 ? "" : BINARY_PREFIXES.charAt(power - 1) + "i");
        }
        exponent = 3 * Math.floorDiv(exponent, 3);
        int prefix = (exponent + NANO) / 3;
        String suffix = notation == Notation.EXPONENT || prefix >= DECIMAL_PREFIXES.length()
                ? "e" + exponent
                : DECIMAL_PREFIXES.substring(prefix, prefix + 1);
        return value.scaleByPowerOfTen(-exponent).toBigInteger() + (exponent == 0 ? "" : suffix);
    }
}
