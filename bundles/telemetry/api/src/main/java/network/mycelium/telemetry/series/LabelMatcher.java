package network.mycelium.telemetry.series;

/// A condition on one label. An absent label has the empty value.
///
/// @param value a text, or an RE2 expression that must match the whole value
public record LabelMatcher(String name, Type type, String value) {
    /// PromQL's operators `=`, `!=`, `=~` and `!~`.
    public enum Type {
        EQUAL,
        NOT_EQUAL,
        REGEX,
        NOT_REGEX
    }

    /// The condition `name="value"`.
    public static LabelMatcher equal(String name, String value) {
        return new LabelMatcher(name, Type.EQUAL, value);
    }
}
