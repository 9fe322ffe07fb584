package network.mycelium.kubernetes.core.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.schema.type.Field;
import network.mycelium.kubernetes.core.schema.type.Scalar;
import network.mycelium.kubernetes.core.schema.type.Schemas;
import network.mycelium.kubernetes.core.schema.type.Struct;
import network.mycelium.kubernetes.core.schema.type.Type;

/// Objects whose fields have the right types and arbitrary values.
final class RandomObjects {
    private static final List<String> TEXTS = List.of(
            "",
            "a",
            "b",
            "A/b",
            "None",
            "Always",
            "Indexed",
            "ExternalName",
            "NodePort",
            "ClientIP",
            "In",
            "10%",
            "10.0.0.0/8",
            "::/0",
            "1.2.3.400/8",
            "..",
            "*.");
    private static final List<Long> NUMBERS = List.of(0L, 1L, -1L, 80L, (long) Integer.MAX_VALUE);

    private RandomObjects() {}

    static JsonObject of(Kind kind, Random random) {
        var object = (JsonObject) JsonObject.freeze(value(Schemas.of(kind), random));
        return object.with("apiVersion", kind.apiVersion()).with("kind", kind.kindName());
    }

    private static Object value(Type type, Random random) {
        return switch (type) {
            case Struct struct -> {
                Map<String, Object> fields = new HashMap<>();
                for (Field field : struct.fields()) {
                    if (field.is(Field.Trait.ALWAYS) ? random.nextInt(8) > 0 : random.nextInt(3) == 0) {
                        boolean chosen = field.type() == Scalar.STRING
                                && !field.choices().isEmpty();
                        fields.put(field.name(), chosen ? any(field.choices(), random) : value(field.type(), random));
                    }
                }
                yield fields;
            }
            case Type.ListOf list ->
                Stream.generate(() -> value(list.item(), random))
                        .limit(random.nextInt(3))
                        .toList();
            case Type.MapOf map -> Map.of(any(TEXTS, random), value(map.value(), random));
            case Scalar.STRING -> any(TEXTS, random);
            case Scalar.BOOL -> random.nextBoolean();
            case Scalar.INT, Scalar.LONG -> any(NUMBERS, random);
            case Scalar.INT_OR_STRING -> random.nextBoolean() ? any(NUMBERS, random) : any(TEXTS, random);
            case Scalar.BYTES -> "YQ==";
            case Scalar.QUANTITY ->
                random.nextInt(-9, 3000) + any(List.of("", ".5", "n", "Ki", "Ei", "E", "e-7"), random);
            case Scalar.TIME, Scalar.MICRO_TIME -> "2025-01-31T12:00:00.5+01:00";
            case Scalar.OBJECT, Scalar.JSON -> Map.of();
        };
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
