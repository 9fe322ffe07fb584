package network.mycelium.backups;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Which backups of one item stay: the last ones, and the last one of each of the last days, weeks and months that have
/// any. These are restic's rules, in UTC.
record Retention(int last, int daily, int weekly, int monthly) {
    private static final Pattern RULE = Pattern.compile("(last|daily|weekly|monthly)=(\\d{1,4})");

    /// @param text such as `last=3,daily=7`
    static Retention parse(String text) {
        Map<String, Integer> counts = new HashMap<>();
        for (String rule : text.split(",", -1)) {
            Matcher parts = RULE.matcher(rule.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("expected counts such as last=3,daily=7,weekly=4,monthly=6");
            }
            counts.put(parts.group(1), Integer.valueOf(parts.group(2)));
        }
        return new Retention(
                Math.max(1, counts.getOrDefault("last", 1)),
                counts.getOrDefault("daily", 0),
                counts.getOrDefault("weekly", 0),
                counts.getOrDefault("monthly", 0));
    }

    Set<Instant> kept(Collection<Instant> times) {
        List<Instant> newestFirst =
                times.stream().sorted(Comparator.reverseOrder()).toList();
        Set<Instant> kept = new HashSet<>(newestFirst.subList(0, Math.min(last, newestFirst.size())));
        keep(newestFirst, daily, day -> day, kept);
        keep(newestFirst, weekly, day -> day.minusDays(day.getDayOfWeek().ordinal()), kept);
        keep(newestFirst, monthly, day -> day.withDayOfMonth(1), kept);
        return kept;
    }

    private static void keep(List<Instant> times, int count, Function<LocalDate, LocalDate> period, Set<Instant> kept) {
        Set<LocalDate> seen = new HashSet<>();
        for (Instant time : times) {
            if (seen.size() < count && seen.add(period.apply(LocalDate.ofInstant(time, ZoneOffset.UTC)))) {
                kept.add(time);
            }
        }
    }

    @Override
    public String toString() {
        return "last=%d,daily=%d,weekly=%d,monthly=%d".formatted(last, daily, weekly, monthly);
    }
}
