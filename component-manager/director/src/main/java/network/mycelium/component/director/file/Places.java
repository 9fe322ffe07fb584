package network.mycelium.component.director.file;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.support.json.FieldPaths;

/// The line of each value of an apply file by its path, such as `directives.weather.on` or `ports[0]`, and the text of
/// each fractional number.
final class Places {
    /// Characters of all paths and values, plus [#OVERHEAD] for each. This limits the heap that a file can take, also
    /// if YAML aliases multiply its content.
    private static final int BUDGET = 12 << 20;

    private static final int OVERHEAD = 64;

    private final Map<String, Integer> lines = new HashMap<>();
    private final Map<String, String> literals = new HashMap<>();
    private final Map<String, String> tags = new HashMap<>();
    private final boolean verbatim;
    private long used;

    Places() {
        this(false);
    }

    /// @param verbatim whether the reader leaves plain scalars and tags to its caller
    Places(boolean verbatim) {
        this.verbatim = verbatim;
    }

    boolean isVerbatim() {
        return verbatim;
    }

    void tag(String path, String tag) {
        tags.put(path, tag);
    }

    Optional<String> tag(String path) {
        return Optional.ofNullable(tags.get(path));
    }

    /// @param size of the value in characters
    /// @throws IllegalArgumentException if the file has too many values
    void add(String path, int line, int size) {
        used += OVERHEAD + path.length() + size;
        if (used > BUDGET) {
            throw new IllegalArgumentException(
                    "Too many values at line %d, with aliases expanded. Split the file.".formatted(line));
        }
        lines.put(path, line);
    }

    /// Errors name the line of a field's name, not that of its value.
    void named(String path, int line) {
        lines.put(path, line);
    }

    void literal(String path, String text) {
        literals.put(path, text);
    }

    boolean has(String path) {
        return lines.containsKey(path);
    }

    /// A value with each fractional number in it replaced by its text as written: `1.10` is not the version `1.1`.
    Object asWritten(String path, Object value) {
        return switch (value) {
            case Double _ -> literals.get(path);
            case Map<?, ?> map -> {
                Map<Object, Object> all = new LinkedHashMap<>();
                map.forEach((name, inner) -> all.put(name, asWritten(FieldPaths.field(path, name.toString()), inner)));
                yield all;
            }
            case List<?> list -> {
                List<Object> all = new ArrayList<>();
                list.forEach(inner -> all.add(asWritten(FieldPaths.item(path, all.size()), inner)));
                yield all;
            }
            case null, default -> value;
        };
    }

    /// The line of a value, or of its closest ancestor if the file does not have it.
    int line(String path) {
        String known = path;
        while (!known.isEmpty() && !lines.containsKey(known)) {
            known = FieldPaths.parent(known);
        }
        return lines.getOrDefault(known, 1);
    }
}
