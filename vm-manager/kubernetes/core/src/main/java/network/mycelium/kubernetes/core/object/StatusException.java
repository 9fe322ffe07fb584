package network.mycelium.kubernetes.core.object;

import java.util.List;

/// A failure that the client receives as a `Status` object.
public final class StatusException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int code;
    private final String reason;
    private final transient JsonObject details;

    public StatusException(int code, String reason, String message, JsonObject details) {
        super(message, null, false, false);
        this.code = code;
        this.reason = reason;
        this.details = details;
    }

    public StatusException(int code, String reason, String message) {
        this(code, reason, message, JsonObject.EMPTY);
    }

    public static StatusException badRequest(String message) {
        return new StatusException(400, "BadRequest", message);
    }

    public static StatusException forbidden(ObjectKey key, String why) {
        String name = key.name().isEmpty() ? "" : " \"" + key.name() + "\"";
        return new StatusException(
                403, "Forbidden", key.kind().resource() + name + " is forbidden: " + why, details(key));
    }

    public static StatusException notFound(ObjectKey key) {
        return new StatusException(404, "NotFound", named(key) + " not found", details(key));
    }

    /// For a path that the API does not serve.
    public static StatusException unknownResource() {
        return new StatusException(404, "NotFound", "the server could not find the requested resource");
    }

    public static StatusException methodNotAllowed(String message) {
        return new StatusException(405, "MethodNotAllowed", message);
    }

    public static StatusException alreadyExists(ObjectKey key) {
        return new StatusException(409, "AlreadyExists", named(key) + " already exists", details(key));
    }

    public static StatusException conflict(ObjectKey key, String why) {
        return new StatusException(
                409, "Conflict", "Operation cannot be fulfilled on " + named(key) + ": " + why, details(key));
    }

    /// The conflict of a write that is based on an earlier version.
    public static StatusException modified(ObjectKey key) {
        return conflict(
                key, "the object has been modified; please apply your changes to the latest version and try again");
    }

    public static StatusException expired(String message) {
        return new StatusException(410, "Expired", message);
    }

    public static StatusException tooLarge(String message) {
        return new StatusException(413, "RequestEntityTooLarge", "Request entity too large: " + message);
    }

    public static StatusException unsupportedMediaType(String message) {
        return new StatusException(415, "UnsupportedMediaType", message);
    }

    public static StatusException invalid(Kind kind, String name, List<FieldError> errors) {
        return invalid(kind.group(), kind.kindName(), name, errors);
    }

    /// For a type that is not a [Kind], such as `Scale`.
    public static StatusException invalid(String group, String type, String name, List<FieldError> errors) {
        List<String> texts =
                errors.stream().map(FieldError::toString).distinct().toList();
        return new StatusException(
                422,
                "Invalid",
                "%s \"%s\" is invalid: %s"
                        .formatted(
                                group.isEmpty() ? type : type + "." + group,
                                name,
                                texts.size() == 1 ? texts.getFirst() : texts),
                details(group, type, name)
                        .with("causes", errors.stream().map(FieldError::cause).toList()));
    }

    public static StatusException unavailable(String message) {
        return new StatusException(503, "ServiceUnavailable", message);
    }

    private static String named(ObjectKey key) {
        return key.kind().resource() + " \"" + key.name() + "\"";
    }

    /// The `details` of a status about one object.
    public static JsonObject details(ObjectKey key) {
        return details(key.kind().group(), key.kind().plural(), key.name());
    }

    private static JsonObject details(String group, String kind, String name) {
        return JsonObject.object(
                "group", group.isEmpty() ? null : group, "kind", kind, "name", name.isEmpty() ? null : name);
    }

    /// The HTTP status.
    public int code() {
        return code;
    }

    /// Whether another write came first.
    public boolean isConflict() {
        return code == 409;
    }

    public String reason() {
        return reason;
    }

    public JsonObject status() {
        return JsonObject.object(
                "apiVersion",
                "v1",
                "kind",
                "Status",
                "metadata",
                JsonObject.EMPTY,
                "status",
                "Failure",
                "message",
                getMessage(),
                "reason",
                reason.isEmpty() ? null : reason,
                "details",
                // kubectl debug reads the details of any 404, and crashes if there are none.
                details.isEmpty() && code != 404 ? null : details,
                "code",
                code);
    }
}
