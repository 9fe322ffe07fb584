package network.mycelium.mycorrhiza.market;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The part of each day in which an owner shares, by the clock of a time zone. The hours cross midnight if `to` is
/// before `from`. Equal times mean the whole day.
///
/// @param from the first shared minute
/// @param to the first minute that is not shared
public record DailyHours(LocalTime from, LocalTime to, ZoneId zone) {
    /// The whole day.
    public static final DailyHours ALWAYS = new DailyHours(LocalTime.MIDNIGHT, LocalTime.MIDNIGHT, ZoneOffset.UTC);

    private static final String TIME = "([01]?\\d|2[0-3]|24(?=:00)):([0-5]\\d)";
    private static final Pattern HOURS = Pattern.compile(TIME + " ?- ?" + TIME);

    /// Truncates the times to minutes.
    public DailyHours {
        from = from.truncatedTo(ChronoUnit.MINUTES);
        to = to.truncatedTo(ChronoUnit.MINUTES);
        Objects.requireNonNull(zone, "zone");
    }

    /// Parses `19:00-07:00`, `08:30-24:00` or `always`.
    ///
    /// @throws IllegalArgumentException for other text, and for a range that ends when it starts
    public static DailyHours parse(String text, ZoneId zone) {
        if (text.strip().equalsIgnoreCase("always")) {
            return ALWAYS;
        }
        Matcher hours = HOURS.matcher(text.strip());
        if (!hours.matches()) {
            throw new IllegalArgumentException(
                    "Invalid hours \"%s\": expected a range such as 19:00-07:00, or always.".formatted(text));
        }
        var parsed = new DailyHours(time(hours, 1), time(hours, 3), zone);
        if (parsed.isAlways() && (hours.group(1).equals("24") || !hours.group(3).equals("24"))) {
            throw new IllegalArgumentException(
                    "Invalid hours \"%s\": the range is empty. Use always for the whole day.".formatted(text));
        }
        return parsed.isAlways() ? ALWAYS : parsed;
    }

    private static LocalTime time(Matcher hours, int group) {
        return LocalTime.of(Integer.parseInt(hours.group(group)) % 24, Integer.parseInt(hours.group(group + 1)));
    }

    /// Whether the hours cover the whole day.
    public boolean isAlways() {
        return from.equals(to);
    }

    /// The text that [#parse] accepts, without the zone.
    @Override
    public String toString() {
        return isAlways() ? "always" : from + "-" + to;
    }
}
