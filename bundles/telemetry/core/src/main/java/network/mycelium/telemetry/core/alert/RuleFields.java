package network.mycelium.telemetry.core.alert;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import network.mycelium.support.json.FieldPaths;
import network.mycelium.support.json.Fields;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.QueryException;

/// One mapping of a rule file. Like Prometheus, it takes any scalar as text and refuses unknown fields.
final class RuleFields {
    private static final int MAX_TEXT = 16 << 10;
    private static final long MAX_DURATION = Duration.ofDays(3660).toMillis();

    private final String path;
    private final Map<?, ?> values;

    /// @param known the allowed fields; none to allow any
    RuleFields(String path, Object value, String... known) {
        this.path = path;
        if (!(value instanceof Map<?, ?> map)) {
            String fields = known.length == 0 ? "" : " with the fields " + String.join(", ", known);
            throw new RuleFileException(path, "expected a mapping" + fields);
        }
        values = map;
        for (String name : names()) {
            if (known.length > 0 && !List.of(known).contains(name)) {
                throw error(name, "unknown field; expected " + String.join(", ", known));
            }
        }
    }

    /// A value with each scalar as text, and without the fields that are null.
    static Object normalized(Object value) {
        return switch (value) {
            case Map<?, ?> map -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                map.forEach((name, inner) -> {
                    if (inner != null) {
                        fields.put(name.toString(), normalized(inner));
                    }
                });
                yield fields;
            }
            case List<?> list -> list.stream().map(RuleFields::normalized).toList();
            case null -> "";
            default -> value.toString();
        };
    }

    String path(String name) {
        return name.isEmpty() ? path : FieldPaths.field(path, name);
    }

    RuleFileException error(String name, String problem) {
        return new RuleFileException(path(name), problem);
    }

    List<String> names() {
        return values.keySet().stream().map(String::valueOf).toList();
    }

    boolean has(String name) {
        return values.get(name) != null;
    }

    /// Empty if the field is absent.
    String text(String name) {
        Object value = values.get(name);
        if (value instanceof Map || value instanceof List) {
            throw error(name, "expected text; put a value that starts with { or [ in quotes");
        }
        String text = value == null ? "" : value.toString();
        if (text.length() > MAX_TEXT) {
            throw error(name, "the text exceeds the limit of %d characters".formatted(MAX_TEXT));
        }
        return text;
    }

    /// The first keyword if the field is absent.
    String keyword(String name, String... keywords) {
        String text = has(name) ? text(name) : keywords[0];
        if (!List.of(keywords).contains(text)) {
            throw error(
                    name,
                    "invalid value \"%s\": expected %s".formatted(Fields.shown(text), String.join(" or ", keywords)));
        }
        return text;
    }

    /// In milliseconds; zero if the field is absent.
    long duration(String name) {
        String text = text(name);
        String problem = "invalid duration \"%s\": expected one such as 30s or 1h30m".formatted(Fields.shown(text));
        // PromQL takes a bare number as seconds, but a rule file does not.
        if (has(name) && !text.equals("0") && !text.matches("[0-9][0-9a-z]*[a-z]")) {
            throw error(name, problem);
        }
        long millis;
        try {
            millis = has(name) ? PromQl.duration(text) : 0;
        } catch (QueryException e) {
            throw new RuleFileException(path(name), problem, e);
        }
        if (millis > MAX_DURATION) {
            throw error(name, "the duration exceeds the limit of 10 years");
        }
        return millis;
    }

    /// Empty if the field is absent.
    RuleFields mapping(String name) {
        return new RuleFields(path(name), has(name) ? values.get(name) : Map.of());
    }

    /// Reads each item of a list with its path.
    <T> List<T> list(String name, BiFunction<String, Object, T> read) {
        if (!((has(name) ? values.get(name) : List.of()) instanceof List<?> items)) {
            throw error(name, "expected a list");
        }
        List<T> all = new ArrayList<>();
        for (Object item : items) {
            all.add(read.apply(FieldPaths.item(path(name), all.size()), item));
        }
        return List.copyOf(all);
    }
}
