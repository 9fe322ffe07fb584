package network.mycelium.telemetry.series;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;

/// The labels that identify a series, ordered by name. An empty value is the same as no label. Immutable.
public final class Labels implements Comparable<Labels> {
    /// The label that holds the metric's name.
    public static final String NAME = "__name__";
    /// The label that holds the name of the member that a series describes.
    public static final String NODE = "node";
    /// No labels.
    public static final Labels EMPTY = new Labels(new String[0]);

    /// Names and values in turn.
    private final String[] pairs;

    private final int hash;

    private Labels(String[] pairs) {
        this.pairs = pairs;
        this.hash = Arrays.hashCode(pairs);
    }

    /// @param pairs names and values in turn, in any order
    /// @throws IllegalArgumentException if a name has no value, or appears twice
    public static Labels of(String... pairs) {
        if (pairs.length % 2 != 0) {
            throw new IllegalArgumentException("The label " + pairs[pairs.length - 1] + " has no value.");
        }
        String[] sorted = new String[pairs.length];
        int size = 0;
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i + 1].isEmpty()) {
                continue;
            }
            int at = size;
            while (at > 0 && sorted[at - 2].compareTo(pairs[i]) > 0) {
                at -= 2;
            }
            if (at > 0 && sorted[at - 2].equals(pairs[i])) {
                throw new IllegalArgumentException("The label " + pairs[i] + " appears twice.");
            }
            System.arraycopy(sorted, at, sorted, at + 2, size - at);
            sorted[at] = pairs[i];
            sorted[at + 1] = pairs[i + 1];
            size += 2;
        }
        return new Labels(size == sorted.length ? sorted : Arrays.copyOf(sorted, size));
    }

    /// The labels of a map from names to values.
    public static Labels of(Map<String, String> labels) {
        String[] pairs = new String[2 * labels.size()];
        int at = 0;
        for (Map.Entry<String, String> label : labels.entrySet()) {
            pairs[at++] = label.getKey();
            pairs[at++] = label.getValue();
        }
        return of(pairs);
    }

    /// The number of labels.
    public int size() {
        return pairs.length / 2;
    }

    /// The name of the label at a position.
    public String name(int index) {
        return pairs[2 * index];
    }

    /// The value of the label at a position.
    public String value(int index) {
        return pairs[2 * index + 1];
    }

    /// The value of a label; empty if it is absent.
    public String get(String name) {
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i].equals(name)) {
                return pairs[i + 1];
            }
        }
        return "";
    }

    /// The metric's name; empty if there is none.
    public String metric() {
        return get(NAME);
    }

    /// These labels with one added, replaced, or removed by an empty value.
    public Labels with(String name, String value) {
        String[] others = without(name).pairs;
        String[] all = Arrays.copyOf(others, others.length + 2);
        all[others.length] = name;
        all[others.length + 1] = value;
        return of(all);
    }

    /// These labels without one.
    public Labels without(String name) {
        return filter(other -> !other.equals(name));
    }

    /// The labels whose names pass a test.
    public Labels filter(Predicate<String> keep) {
        String[] kept = new String[pairs.length];
        int size = 0;
        for (int i = 0; i < pairs.length; i += 2) {
            if (keep.test(pairs[i])) {
                kept[size++] = pairs[i];
                kept[size++] = pairs[i + 1];
            }
        }
        return size == pairs.length ? this : new Labels(Arrays.copyOf(kept, size));
    }

    /// An unmodifiable map in the order of the names.
    public Map<String, String> toMap() {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(pairs[i], pairs[i + 1]);
        }
        return Collections.unmodifiableMap(map);
    }

    @Override
    public int compareTo(Labels other) {
        return Arrays.compare(pairs, other.pairs);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Labels labels && hash == labels.hash && Arrays.equals(pairs, labels.pairs);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /// The selector, such as `up{node="elm"}`.
    @Override
    public String toString() {
        var others = new StringJoiner(", ", "{", "}").setEmptyValue(metric().isEmpty() ? "{}" : "");
        without(NAME)
                .toMap()
                .forEach((name, value) -> others.add(name + "=\""
                        + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"'));
        return metric() + others;
    }
}
