package network.mycelium.node.command;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses durations as people write them.
public final class Durations {
    private static final String NUMBER = "\\d{1,18}(?:\\.\\d{1,9})?";
    private static final Pattern BARE = Pattern.compile("\\+?" + NUMBER);
    private static final Pattern PART = Pattern.compile("\\G(" + NUMBER + ") ?(ms|[smhdw]) ?");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "ms", ChronoUnit.MILLIS,
            "s", ChronoUnit.SECONDS,
            "m", ChronoUnit.MINUTES,
            "h", ChronoUnit.HOURS,
            "d", ChronoUnit.DAYS,
            "w", ChronoUnit.WEEKS);

    private Durations() {}

    /// Parses `500ms`, `90s`, `1h30m`, `1.5h`, `1d` and `2w`, in any letter case, to a whole millisecond.
    ///
    /// @param bare the unit of a number without one
    /// @throws IllegalArgumentException if the text is not a duration, or is longer than 292 years
    public static Duration parse(String text, ChronoUnit bare) {
        String lower = text.strip().toLowerCase(Locale.ROOT);
        BigDecimal millis = BigDecimal.ZERO;
        if (BARE.matcher(lower).matches()) {
            millis = millis(lower, bare);
        } else {
            int end = 0;
            for (Matcher part = PART.matcher(lower); part.find(); end = part.end()) {
                millis = millis.add(millis(part.group(1), UNITS.get(part.group(2))));
            }
            if (end == 0 || end < lower.length()) {
                throw new IllegalArgumentException(
                        "Invalid duration \"%s\": expected a value such as 90s, 1h30m or 1d.".formatted(text));
            }
        }
        // Callers convert to nanoseconds.
        if (millis.compareTo(BigDecimal.valueOf(Long.MAX_VALUE / 1_000_000)) > 0) {
            throw new IllegalArgumentException("The duration %s is too long.".formatted(text));
        }
        return Duration.ofMillis(millis.longValue());
    }

    private static BigDecimal millis(String number, ChronoUnit unit) {
        return new BigDecimal(number)
                .multiply(BigDecimal.valueOf(unit.getDuration().toMillis()));
    }
}
