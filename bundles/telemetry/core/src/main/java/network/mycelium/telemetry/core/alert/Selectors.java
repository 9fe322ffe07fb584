package network.mycelium.telemetry.core.alert;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.QueryException;

/// Reads and writes label matchers in PromQL's syntax.
public final class Selectors {
    private static final Pattern PLAIN_NAME = Pattern.compile("[a-zA-Z_]\\w*");

    private static final Pattern MATCHER = Pattern.compile("(?s)([A-Za-z_][\\w.]*+)\\s*+(=~|!~|!=|=)\\s*+(.*)");

    private Selectors() {}

    /// Reads one matcher as an option has it, with or without quotes.
    ///
    /// @throws IllegalArgumentException if it is invalid
    public static LabelMatcher matcher(String text) {
        var parts = MATCHER.matcher(text.strip());
        // An unquoted comma is most likely a second matcher, which would silently match nothing.
        if (!parts.matches()
                || !parts.group(3).startsWith("\"") && parts.group(3).matches("(?s).*[,\"].*")) {
            throw new IllegalArgumentException(
                    "invalid matcher \"%s\": expected one such as team=db, team!=db or team=~\"db|web\""
                            .formatted(Fields.shown(text)));
        }
        String value = parts.group(3);
        var matcher = new LabelMatcher(
                parts.group(1),
                switch (parts.group(2)) {
                    case "=" -> LabelMatcher.Type.EQUAL;
                    case "!=" -> LabelMatcher.Type.NOT_EQUAL;
                    case "=~" -> LabelMatcher.Type.REGEX;
                    default -> LabelMatcher.Type.NOT_REGEX;
                },
                value.startsWith("\"") ? (String) JsonText.parse(value) : value);
        try {
            var _ = new LabelFilter(List.of(matcher));
        } catch (QueryException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return matcher;
    }

    /// A selector such as `{alertname="MemberDown", node=~"e.*"}`.
    public static String text(List<LabelMatcher> matchers) {
        return matchers.stream().map(Selectors::text).collect(Collectors.joining(", ", "{", "}"));
    }

    private static String text(LabelMatcher matcher) {
        String operator = switch (matcher.type()) {
            case EQUAL -> "=";
            case NOT_EQUAL -> "!=";
            case REGEX -> "=~";
            case NOT_REGEX -> "!~";
        };
        String name = PLAIN_NAME.matcher(matcher.name()).matches() ? matcher.name() : Json.write(matcher.name());
        return name + operator + Json.write(matcher.value());
    }
}
