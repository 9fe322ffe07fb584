package network.mycelium.kubernetes.core.schema.type;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.object.JsonObject;

/// The stored form of scalars.
final class ScalarValues {
    static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    /// The store reads larger numbers as fractions.
    private static final long MAX_LONG = 999_999_999_999_999_999L;
    /// With the levels around it, such a value stays within the depth that the store reads.
    private static final int MAX_JSON_DEPTH = 20;
    private static final int MAX_OBJECT_DEPTH = 8;
    private static final Pattern TIME = Pattern.compile("[0-9]{4}-.{15,32}");

    private ScalarValues() {}

    /// @return null if the value is not of this type
    static Object canonical(Scalar type, Object value) {
        return switch (type) {
            case STRING -> value instanceof String ? value : null;
            case BOOL -> value instanceof Boolean ? value : null;
            case INT -> isInt(value) ? value : null;
            case LONG -> value instanceof Long number && number >= -MAX_LONG && number <= MAX_LONG ? value : null;
            case INT_OR_STRING -> value instanceof String || isInt(value) ? value : null;
            case BYTES -> value instanceof String text ? base64(text) : null;
            case QUANTITY -> value instanceof String || value instanceof Number ? quantity(value) : null;
            case TIME, MICRO_TIME -> value instanceof String text ? time(type, text) : null;
            case OBJECT -> value instanceof JsonObject && isStorable(value, MAX_OBJECT_DEPTH) ? value : null;
            case JSON -> value instanceof JsonObject && isStorable(value, MAX_JSON_DEPTH) ? value : null;
        };
    }

    private static boolean isInt(Object value) {
        return value instanceof Long number && number == number.intValue();
    }

    private static String base64(String text) {
        String joined = text.replace("\n", "").replace("\r", "");
        try {
            return joined.length() % 4 != 0
                    ? null
                    : Base64.getEncoder().encodeToString(Base64.getDecoder().decode(joined));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static String quantity(Object value) {
        String text = value instanceof Double fraction && Double.isFinite(fraction)
                ? BigDecimal.valueOf(fraction).toPlainString()
                : value.toString().strip();
        // Rounding may add a digit, and the result has to be readable again.
        return Quantity.parse(text)
                .map(Quantity::toString)
                .filter(form -> Quantity.parse(form).isPresent())
                .orElse(null);
    }

    private static Object time(Scalar type, String text) {
        try {
            if (!TIME.matcher(text).matches()) {
                return null;
            }
            Instant time = OffsetDateTime.parse(text).toInstant();
            return type == Scalar.TIME ? JsonObject.freeze(time) : MICRO_TIME.format(time);
        } catch (DateTimeException _) {
            return null;
        }
    }

    private static boolean isStorable(Object value, int levels) {
        return switch (value) {
            case JsonObject object ->
                levels > 0 && object.values().stream().allMatch(inner -> isStorable(inner, levels - 1));
            case List<?> list -> levels > 0 && list.stream().allMatch(inner -> isStorable(inner, levels - 1));
            case Double fraction -> Double.isFinite(fraction);
            case Long _ -> canonical(Scalar.LONG, value) != null;
            case null, default -> true;
        };
    }
}
