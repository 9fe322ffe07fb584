package network.mycelium.capsules;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The validation that the records of this package share.
final class Checks {
    private Checks() {}

    static void range(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("Invalid %s %s: expected %s to %s".formatted(what, value, min, max));
        }
    }

    static void length(String what, String text, int min, int max) {
        if (text.length() < min || text.length() > max) {
            throw new IllegalArgumentException(
                    "Invalid %s of %s characters: expected %s to %s".formatted(what, text.length(), min, max));
        }
    }

    /// An input's name becomes an entry of `/in`, so it cannot lead elsewhere.
    static void inputName(String name) {
        length("input name", name, 1, 255);
        if (name.equals(".") || name.equals("..") || name.indexOf('/') >= 0 || name.indexOf(0) >= 0) {
            throw new IllegalArgumentException("Invalid input name \"%s\": expected one file name".formatted(name));
        }
    }

    static <V> SortedMap<String, V> sorted(Map<String, V> map) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(Map.copyOf(map)));
    }
}
