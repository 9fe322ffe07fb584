package network.mycelium.mycorrhiza.market;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Suggestions;

/// The validation that offers and requests share. Collections are returned sorted, so that encodings are canonical.
final class Checks {
    private static final int MAX_LABELS = 32;
    private static final int MAX_MEMBERS = 1000;
    private static final int MAX_TEXT = 128;

    private Checks() {}

    static void range(String what, long value, long max) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException("Invalid " + what + " " + value + ": expected 0 to " + max + ".");
        }
    }

    /// Converts a decimal number to thousandths. A positive number never becomes zero.
    static long thousandths(String what, double value, long maxThousandths) {
        if (!(value == 0 || (value >= 0.001 && value <= maxThousandths / 1000.0))) {
            throw new IllegalArgumentException("Invalid %s %s: expected a number from 0.001 to %s."
                    .formatted(what, value, decimal(maxThousandths)));
        }
        return Math.round(value * 1000);
    }

    static String decimal(long thousandths) {
        return BigDecimal.valueOf(thousandths, 3).stripTrailingZeros().toPlainString();
    }

    static String text(String what, String text) {
        if (text.length() > MAX_TEXT) {
            throw new IllegalArgumentException(
                    "Invalid %s of %s characters: expected at most %s.".formatted(what, text.length(), MAX_TEXT));
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("Invalid " + what + ": expected text without control characters.");
        }
        return text;
    }

    static Map<String, String> labels(Map<String, String> labels) {
        count("labels", labels.size(), MAX_LABELS);
        labels.forEach((name, value) -> {
            if (text("label name", name).isBlank()) {
                throw new IllegalArgumentException("Invalid label without a name: expected NAME=VALUE.");
            }
            text("label value", value);
        });
        return sorted(labels);
    }

    static Set<PeerId> members(String what, Set<PeerId> members) {
        count(what, members.size(), MAX_MEMBERS);
        if (members.isEmpty()) {
            return Set.of();
        }
        var sorted = new TreeSet<PeerId>();
        sorted.addAll(members);
        return Collections.unmodifiableSet(sorted);
    }

    static Map<PeerId, Long> holders(Map<PeerId, Long> held, long inputBytes) {
        count("holders of input", held.size(), MAX_MEMBERS);
        held.values().forEach(bytes -> range("number of input bytes on a member", bytes, inputBytes));
        return sorted(held);
    }

    static <E extends Enum<E>> E constant(String what, String text, E[] constants) {
        List<String> names = Arrays.stream(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .toList();
        int index = names.indexOf(text.strip().toLowerCase(Locale.ROOT).replace('-', '_'));
        if (index < 0) {
            throw new IllegalArgumentException("Invalid %s \"%s\": expected one of %s.%s"
                    .formatted(what, text, String.join(", ", names), Suggestions.didYouMean(text, names)));
        }
        return constants[index];
    }

    private static <K extends Comparable<K>, V> Map<K, V> sorted(Map<K, V> map) {
        return map.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(map));
    }

    private static void count(String what, int count, int max) {
        if (count > max) {
            throw new IllegalArgumentException("Too many %s (%s): expected at most %s.".formatted(what, count, max));
        }
    }
}
