package network.mycelium.trust.provider;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Which lower bound whose components need, by the patterns of their names.
record Thresholds(Map<String, Double> bounds) {
    /// @param settings `PATTERN=BOUND` each; a pattern ends with `*`, or is a name
    /// @throws IllegalArgumentException if one is not written so
    static Thresholds parse(String... settings) {
        Map<String, Double> bounds = new LinkedHashMap<>();
        for (String setting : settings) {
            int at = setting.lastIndexOf('=');
            double bound = at < 1 ? Double.NaN : number(setting.substring(at + 1));
            String pattern = at < 1 ? "" : setting.substring(0, at).strip();
            if (!(bound >= 0 && bound <= 1)
                    || pattern.indexOf('*') >= 0 && pattern.indexOf('*') < pattern.length() - 1) {
                throw new IllegalArgumentException(
                        "invalid entry %s in publishers: expected a component name or prefix*, then = and a number from 0 to 1, such as bft*=0.6"
                                .formatted(setting));
            }
            bounds.put(pattern, bound);
        }
        return new Thresholds(bounds);
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text.strip());
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    Optional<Double> of(String component) {
        return bounds.entrySet().stream()
                .filter(entry -> fits(entry.getKey(), component))
                .max(Comparator.comparingInt(entry -> weight(entry.getKey())))
                .map(Map.Entry::getValue);
    }

    /// By the letters that a pattern names; a whole name goes before a beginning of as many.
    private static int weight(String pattern) {
        return pattern.endsWith("*") ? 2 * (pattern.length() - 1) : 2 * pattern.length() + 1;
    }

    private static boolean fits(String pattern, String component) {
        return pattern.endsWith("*")
                ? component.startsWith(pattern.substring(0, pattern.length() - 1))
                : component.equals(pattern);
    }
}
