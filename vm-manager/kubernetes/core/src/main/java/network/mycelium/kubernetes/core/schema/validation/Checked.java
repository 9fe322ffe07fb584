package network.mycelium.kubernetes.core.schema.validation;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.schema.type.FieldPath;

/// A value under validation, with its path and the list that receives the errors.
///
/// @param value null if it is absent
record Checked(Object value, FieldPath path, List<FieldError> errors) {
    private static final int MAX_ERRORS = 100;

    Checked at(String... names) {
        Checked result = this;
        for (String name : names) {
            result = new Checked(result.object().get(name), result.path.field(name), errors);
        }
        return result;
    }

    /// Another value at this path.
    Checked with(Object other) {
        return new Checked(other, path, errors);
    }

    /// An entry of a map, which errors name as `data[key]`.
    Checked entry(String key) {
        return new Checked(object().get(key), path.item(key), errors);
    }

    List<Checked> items() {
        List<?> list = value instanceof List<?> given ? given : List.of();
        return IntStream.range(0, list.size())
                .mapToObj(i -> new Checked(list.get(i), path.item(i), errors))
                .toList();
    }

    JsonObject object() {
        return value instanceof JsonObject object ? object : JsonObject.EMPTY;
    }

    String text() {
        return value instanceof String text ? text : "";
    }

    long number() {
        return value instanceof Long number ? number : 0;
    }

    boolean isSet() {
        return value != null;
    }

    boolean is(Object other) {
        return Objects.equals(value, other);
    }

    /// Those of the fields that are set.
    List<Checked> present(String... names) {
        return Stream.of(names).map(this::at).filter(Checked::isSet).toList();
    }

    /// Reports an absent value or an empty string.
    void require(String detail) {
        if (value == null || is("")) {
            missing(detail);
        }
    }

    void missing(String detail) {
        add(field -> FieldError.required(field, detail));
    }

    void invalid(String detail) {
        add(field -> FieldError.invalid(field, value, detail));
    }

    void invalidIf(boolean condition, String detail) {
        if (condition) {
            invalid(detail);
        }
    }

    void forbiddenIf(boolean condition, String detail) {
        if (condition) {
            add(field -> FieldError.forbidden(field, detail));
        }
    }

    /// Reports a value that is set.
    void forbid(String detail) {
        forbiddenIf(isSet(), detail);
    }

    void oneOf(List<String> choices) {
        if (!choices.contains(text())) {
            add(field -> FieldError.unsupported(field, text(), choices));
        }
    }

    /// Reports a value that is set, and has been seen before.
    void unique(Set<String> seen) {
        if (isSet() && !is("") && !seen.add(value.toString())) {
            add(field -> FieldError.duplicate(field, value));
        }
    }

    void immutable(Object stored) {
        invalidIf(!is(stored), "field is immutable");
    }

    /// @param error from the path
    void add(Function<String, FieldError> error) {
        if (errors.size() < MAX_ERRORS) {
            errors.add(error.apply(path.toString()));
        }
    }
}
