package network.mycelium.kubernetes.core.schema.type;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.schema.text.JsonBody;
import network.mycelium.wire.ProtoReader;

/// Decodes `application/vnd.kubernetes.protobuf`: a magic number, and an envelope with the type and the object.

public final class ProtobufDecoder {
    private static final byte[] MAGIC = {'k', '8', 's', 0};

    private int remaining;

    private ProtobufDecoder(int maxValues) {
        this.remaining = maxValues;
    }

    /// @return the normalized object
    /// @throws IllegalArgumentException if the bytes are invalid, or the kind is unknown
    public static JsonObject decode(byte[] body) {
        if (body.length < MAGIC.length || !Arrays.equals(body, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw new IllegalArgumentException("the body does not start with the prefix of Kubernetes protobuf");
        }
        var envelope = new ProtoReader(body, MAGIC.length, body.length - MAGIC.length);
        String apiVersion = "";
        String kind = "";
        var raw = new ProtoReader(new byte[0]);
        for (int number; (number = envelope.next()) != 0; ) {
            if (number == 1) {
                apiVersion = text(envelope.message(), 1);
                kind = text(envelope.message(), 2);
            } else if (number == 2) {
                raw = envelope.message();
            }
        }
        Struct type = Schemas.ofBody(kind).orElse(null);
        if (type == null) {
            throw new IllegalArgumentException(
                    "no kind \"%s\" is registered for version \"%s\"".formatted(kind, apiVersion));
        }
        Map<String, Object> fields = new ProtobufDecoder(JsonBody.MAX_VALUES).struct(type, raw);
        fields.put("apiVersion", apiVersion);
        fields.put("kind", kind);
        return Normalizer.normalize(type, JsonObject.from(fields), new ArrayList<>());
    }

    /// No type contains itself, so the schema limits the depth.
    private Map<String, Object> struct(Struct type, ProtoReader message) {
        Map<String, Object> fields = new HashMap<>();
        Map<String, List<Object>> lists = new HashMap<>();
        Map<String, Map<String, Object>> maps = new HashMap<>();
        for (int number; (number = message.next()) != 0; ) {
            Field field = type.field(number);
            if (field == null) {
                continue;
            }
            switch (field.type()) {
                case Struct inline when field.isInline() -> fields.putAll(struct(inline, message.message()));
                case Type.ListOf list ->
                    lists.computeIfAbsent(field.name(), _ -> new ArrayList<>()).add(value(list.item(), message));
                case Type.MapOf map ->
                    maps.computeIfAbsent(field.name(), _ -> new HashMap<>())
                            .put(text(message.message(), 1), entry(map.value(), message.message()));
                default -> fields.put(field.name(), value(field.type(), message));
            }
        }
        fields.putAll(lists);
        fields.putAll(maps);
        return fields;
    }

    private Object entry(Type type, ProtoReader entry) {
        count();
        return seek(entry, 2) ? value(type, entry) : null;
    }

    private void count() {
        if (--remaining < 0) {
            throw new IllegalArgumentException("the body has more than %d values".formatted(JsonBody.MAX_VALUES));
        }
    }

    private Object value(Type type, ProtoReader field) {
        count();
        if (type instanceof Struct struct) {
            return struct(struct, field.message());
        }
        return switch ((Scalar) type) {
            case STRING -> field.text();
            case BOOL -> field.varint() != 0;
            case INT -> (long) (int) field.varint();
            case LONG -> field.varint();
            case BYTES -> Base64.getEncoder().encodeToString(field.bytes());
            case QUANTITY -> field.length() == 0 ? "0" : text(field.message(), 1);
            case INT_OR_STRING ->
                number(field.message(), 1) == 1 ? text(field.message(), 3) : (Object) number(field.message(), 2);
            case TIME, MICRO_TIME -> field.length() == 0 ? null : time(field);
            case OBJECT -> JsonObject.EMPTY;
            case JSON -> json(text(field.message(), 1));
        };
    }

    private Object json(String text) {
        remaining -= JsonBody.countValues(text);
        count();
        return text.isEmpty() ? null : JsonObject.parse(text);
    }

    private static String time(ProtoReader field) {
        try {
            return Instant.ofEpochSecond(number(field.message(), 1), number(field.message(), 2))
                    .toString();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("a time is out of range", e);
        }
    }

    private static String text(ProtoReader message, int number) {
        return seek(message, number) ? message.text() : "";
    }

    private static long number(ProtoReader message, int number) {
        return seek(message, number) ? message.varint() : 0;
    }

    private static boolean seek(ProtoReader message, int wanted) {
        int number = message.next();
        while (number != 0 && number != wanted) {
            number = message.next();
        }
        return number != 0;
    }
}
