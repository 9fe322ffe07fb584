package network.mycelium.node.command;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Sizes as people write them. Units are powers of 1024.
public final class Sizes {
    private static final Pattern SIZE =
            Pattern.compile("\\+?(\\d{1,15}(?:\\.\\d{1,9})?)\\s*([KMGT]?)i?(B?)", Pattern.CASE_INSENSITIVE);
    private static final String UNITS = "KMGT";

    private Sizes() {}

    /// Parses `500000`, `64K`, `10 GB`, `1Gi` and `1.5g`, to a whole byte.
    ///
    /// @throws IllegalArgumentException if the text is not a size
    public static long parse(String text) {
        return parse(text, 1);
    }

    /// The same where a number without a unit counts something else than bytes.
    ///
    /// @param bare the bytes of that unit
    public static long parse(String text, long bare) {
        Matcher size = SIZE.matcher(text.strip());
        // A fraction of a byte is a forgotten unit.
        if (!size.matches()
                || bare == 1 && size.group(2).isEmpty() && size.group(1).contains(".")) {
            throw new IllegalArgumentException(
                    "Invalid size \"%s\": expected a value such as 64K, 512M or 1.5G.".formatted(text));
        }
        long unit = size.group(3).isEmpty() ? bare : 1;
        if (!size.group(2).isEmpty()) {
            unit = 1L << 10 * (1 + UNITS.indexOf(size.group(2).toUpperCase(Locale.ROOT)));
        }
        try {
            return new BigDecimal(size.group(1))
                    .multiply(BigDecimal.valueOf(unit))
                    .toBigInteger()
                    .longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("The size %s is too large.".formatted(text), e);
        }
    }

    /// Rounded to three digits or so: `734 B`, `12.5 MiB`, `10 GiB`.
    public static String text(long bytes) {
        if (bytes < 1024) {
            return bytes + " B";
        }
        int unit = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
        double value = (double) bytes / (1L << 10 * unit);
        boolean isWhole = value >= 100 || value == Math.rint(value);
        return String.format(Locale.ROOT, isWhole ? "%.0f %siB" : "%.1f %siB", value, "KMGTPE".charAt(unit - 1));
    }
}
