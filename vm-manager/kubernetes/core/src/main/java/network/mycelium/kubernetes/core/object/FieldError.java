package network.mycelium.kubernetes.core.object;

import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.node.command.Json;

/// One cause of the status `Invalid`, worded as Kubernetes words it.
///
/// @param reason such as `FieldValueRequired`
/// @param field the path, such as `spec.template.spec.containers[0].image`
/// @param message without the path
public record FieldError(String reason, String field, String message) {
    public static FieldError required(String field, String detail) {
        return new FieldError("FieldValueRequired", field, join("Required value", detail));
    }

    public static FieldError invalid(String field, Object value, String detail) {
        return new FieldError("FieldValueInvalid", field, join("Invalid value: " + Json.write(value), detail));
    }

    public static FieldError forbidden(String field, String detail) {
        return new FieldError("FieldValueForbidden", field, join("Forbidden", detail));
    }

    public static FieldError duplicate(String field, Object value) {
        return new FieldError("FieldValueDuplicate", field, "Duplicate value: " + Json.write(value));
    }

    public static FieldError notFound(String field, Object value) {
        return new FieldError("FieldValueNotFound", field, "Not found: " + Json.write(value));
    }

    public static FieldError unsupported(String field, Object value, List<String> supported) {
        return new FieldError(
                "FieldValueNotSupported",
                field,
                "Unsupported value: %s: supported values: %s"
                        .formatted(
                                Json.write(value),
                                supported.stream().map(Json::write).collect(Collectors.joining(", "))));
    }

    public static FieldError tooLong(String field, long bytes) {
        return new FieldError("FieldValueTooLong", field, "Too long: may not be more than %d bytes".formatted(bytes));
    }

    private static String join(String start, String detail) {
        return detail.isEmpty() ? start : start + ": " + detail;
    }

    /// An entry of `details.causes`.
    public JsonObject cause() {
        return JsonObject.object("reason", reason, "field", field, "message", message);
    }

    @Override
    public String toString() {
        return field + ": " + message;
    }
}
