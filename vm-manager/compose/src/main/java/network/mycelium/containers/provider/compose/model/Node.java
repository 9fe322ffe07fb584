package network.mycelium.containers.provider.compose.model;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.mycelium.node.command.Durations;
import network.mycelium.node.command.Sizes;
import network.mycelium.support.json.FieldPaths;

/// A value of a Compose file, with its position for messages. Immutable.
///
/// The accessors convert as Compose does, so `"3"` is a number too. They throw an [IllegalArgumentException] that
/// names the position, and never quote a value, which may be a secret.
///
/// @param path such as `services.web.ports[0]`
/// @param tag `!reset`, `!override` or empty
/// @param value null, a String, Long, Double or Boolean, a `List<Node>` or a `Map<String, Node>`
public record Node(String file, int line, String path, String tag, Object value) {
    static final String RESET = "!reset";
    static final String OVERRIDE = "!override";

    /// Another value at the same position. Plain values within a map or list get this position too.
    Node with(Object other) {
        Object content = switch (other) {
            case Map<?, ?> map -> {
                Map<String, Node> fields = new LinkedHashMap<>();
                map.forEach((key, inner) -> fields.put(key.toString(), inner(inner)));
                yield Collections.unmodifiableMap(fields);
            }
            case List<?> list -> list.stream().map(this::inner).toList();
            case null, default -> other;
        };
        return new Node(file, line, path, tag, content);
    }

    private Node inner(Object content) {
        return content instanceof Node node ? node : new Node(file, line, path, "", null).with(content);
    }

    /// This mapping with one key set.
    Node with(String key, Object content) {
        Map<String, Object> fields = new LinkedHashMap<>(map());
        fields.put(key, content);
        return with(fields);
    }

    Node without(String key) {
        Map<String, Node> fields = new LinkedHashMap<>(map());
        fields.remove(key);
        return with(fields);
    }

    Node withDefault(String key, Object content) {
        return get(key).isSet() ? this : with(key, content);
    }

    /// This mapping with the value of a key converted, if it is set.
    Node update(String key, UnaryOperator<Node> change) {
        return get(key).isSet() ? with(key, change.apply(get(key))) : this;
    }

    Node eachItem(UnaryOperator<Node> change) {
        return with(list().stream().map(change).toList());
    }

    Node eachValue(UnaryOperator<Node> change) {
        Map<String, Node> fields = new LinkedHashMap<>();
        map().forEach((key, inner) -> fields.put(key, change.apply(inner)));
        return with(fields);
    }

    public boolean isSet() {
        return value != null;
    }

    public boolean isMap() {
        return value instanceof Map;
    }

    public boolean isList() {
        return value instanceof List;
    }

    /// This value if it is set, or else the other.
    public Node or(Node other) {
        return isSet() ? this : other;
    }

    /// The value below some keys. If it is absent, the result is not set and has this line.
    public Node get(String... keys) {
        Node found = this;
        for (String key : keys) {
            Node inner = found.map().get(key);
            found = inner != null
                    ? inner
                    : new Node(found.file, found.line, FieldPaths.field(found.path, key), "", null);
        }
        return found;
    }

    /// Empty if it is not set.
    @SuppressWarnings("unchecked")
    public Map<String, Node> map() {
        if (isSet() && !isMap()) {
            throw fault("expected a mapping");
        }
        return isSet() ? (Map<String, Node>) value : Map.of();
    }

    /// Empty if it is not set.
    @SuppressWarnings("unchecked")
    public List<Node> list() {
        if (isSet() && !isList()) {
            throw fault("expected a list");
        }
        return isSet() ? (List<Node>) value : List.of();
    }

    /// Empty if it is not set.
    public String text() {
        if (isMap() || isList()) {
            throw fault(isMap() ? "expected text; quote a value that contains \": \"" : "expected text, not a list");
        }
        return value instanceof Double number
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : Objects.toString(value, "");
    }

    public List<String> texts() {
        return list().stream().map(Node::text).toList();
    }

    /// False if it is not set.
    public boolean isTrue() {
        return switch (text().toLowerCase(Locale.ROOT)) {
            case "true", "y", "yes", "on" -> true;
            case "", "false", "n", "no", "off" -> false;
            default -> throw fault("expected true or false");
        };
    }

    public long integer() {
        return parsed(Long::valueOf, "an integer");
    }

    public double decimal() {
        return parsed(text -> new BigDecimal(text).doubleValue(), "a number");
    }

    /// In bytes; -1 means no limit.
    public long bytes() {
        return text().equals("-1") ? -1 : parsed(Sizes::parse, "a size such as 512m");
    }

    public Duration duration() {
        return parsed(text -> Durations.parse(text, ChronoUnit.SECONDS), "a duration such as 1m30s");
    }

    private <T> T parsed(Function<String, T> parser, String expected) {
        String text = text();
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException _) {
            throw fault("expected " + expected);
        }
    }

    /// The value without positions, as JSON has it.
    public Object plain() {
        if (isMap()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            map().forEach((key, inner) -> fields.put(key, inner.plain()));
            return fields;
        }
        return isList() ? list().stream().map(Node::plain).toList() : value;
    }

    /// A message with this position in front.
    public String about(String message) {
        return "%s line %d%s: %s".formatted(file, line, path.isEmpty() ? "" : ", " + path, message);
    }

    public IllegalArgumentException fault(String message) {
        return new IllegalArgumentException(about(message));
    }
}
