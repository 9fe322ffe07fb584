package network.mycelium.kubernetes.core.schema.table;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.LabelSelector;

/// The formats that the cells of several kinds share.
final class Cells {
    static final String NONE = "<none>";

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long YEAR = 365 * DAY;

    private Cells() {}

    /// @param time empty if it is unknown
    static String since(String time, Instant now) {
        return time.isEmpty()
                ? "<unknown>"
                : duration(Duration.between(Instant.parse(time), now).toSeconds());
    }

    /// Two or three significant digits, such as `3m20s` or `45h`.
    static String duration(long seconds) {
        if (seconds < 2 * MINUTE) {
            return seconds < -1 ? "<invalid>" : Math.max(0, seconds) + "s";
        }
        if (seconds < 3 * HOUR) {
            return seconds / MINUTE + "m" + rest(seconds < 10 * MINUTE, seconds % MINUTE, "s");
        }
        if (seconds < 2 * DAY) {
            return seconds / HOUR + "h" + rest(seconds < 8 * HOUR, seconds % HOUR / MINUTE, "m");
        }
        if (seconds < 2 * YEAR) {
            return seconds / DAY + "d" + rest(seconds < 8 * DAY, seconds % DAY / HOUR, "h");
        }
        return seconds / YEAR + "y" + rest(seconds < 8 * YEAR, seconds % YEAR / DAY, "d");
    }

    private static String rest(boolean significant, long amount, String unit) {
        return significant && amount > 0 ? amount + unit : "";
    }

    static String joined(Stream<String> parts, String ifNone) {
        String text = parts.collect(Collectors.joining(","));
        return text.isEmpty() ? ifNone : text;
    }

    /// The first three, and the number of the others.
    static String abridged(List<String> parts, String ifNone) {
        return joined(parts.stream().limit(3), ifNone)
                + (parts.size() > 3 ? " + " + (parts.size() - 3) + " more..." : "");
    }

    static String labels(Map<String, String> labels) {
        return joined(labels.entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()), NONE);
    }

    static String selector(JsonObject selector) {
        return joined(Stream.of(LabelSelector.of(selector).toString()), NONE);
    }

    static boolean hasCondition(JsonObject object, String type) {
        return trueConditions(object).contains(type);
    }

    static Set<String> trueConditions(JsonObject object) {
        return object.children("status", "conditions").stream()
                .filter(condition -> condition.text("status").equals("True"))
                .map(condition -> condition.text("type"))
                .collect(Collectors.toSet());
    }
}
