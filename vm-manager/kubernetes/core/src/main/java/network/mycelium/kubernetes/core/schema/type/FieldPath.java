package network.mycelium.kubernetes.core.schema.type;

import java.util.List;

/// The position of a value in an object. Its text is built only for an error.
///
/// @param step the name of a field, or an index or a key in a [List] of one element

public record FieldPath(FieldPath parent, Object step) {
    public static final FieldPath ROOT = new FieldPath(null, "");

    public FieldPath field(String name) {
        return new FieldPath(this, name);
    }

    public FieldPath item(Object indexOrKey) {
        return new FieldPath(this, List.of(indexOrKey));
    }

    /// Such as `spec.containers[0].name`.
    @Override
    public String toString() {
        String start = parent == null ? "" : parent.toString();
        return start + (step instanceof String && !start.isEmpty() ? "." : "") + step;
    }
}
