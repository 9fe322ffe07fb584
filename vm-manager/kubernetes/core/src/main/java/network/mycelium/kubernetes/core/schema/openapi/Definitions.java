package network.mycelium.kubernetes.core.schema.openapi;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.schema.type.Field;
import network.mycelium.kubernetes.core.schema.type.Field.Trait;
import network.mycelium.kubernetes.core.schema.type.Scalar;
import network.mycelium.kubernetes.core.schema.type.Schemas;
import network.mycelium.kubernetes.core.schema.type.Struct;
import network.mycelium.kubernetes.core.schema.type.Type;

/// The schemas of some kinds, and of all types that they use.
final class Definitions {
    static final String KIND_EXTENSION = "x-kubernetes-group-version-kind";

    private static final String QUANTITY = "io.k8s.apimachinery.pkg.api.resource.Quantity";
    private static final String INT_OR_STRING = "io.k8s.apimachinery.pkg.util.intstr.IntOrString";

    private final Map<String, JsonObject> schemas = new HashMap<>();
    private final boolean v3;

    private Definitions(boolean v3) {
        this.v3 = v3;
    }

    /// @param v3 false for OpenAPI 2
    /// @return the schemas by their names
    static JsonObject of(List<Kind> kinds, boolean v3) {
        var all = new Definitions(v3);
        for (Kind kind : kinds) {
            Struct type = Schemas.of(kind);
            all.schemas.put(
                    type.qualifiedName(), all.struct(type).with(KIND_EXTENSION, List.of(groupVersionKind(kind))));
        }
        return JsonObject.from(all.schemas);
    }

    static JsonObject groupVersionKind(Kind kind) {
        return object("group", kind.group(), "version", "v1", "kind", kind.kindName());
    }

    static JsonObject reference(String name, boolean v3) {
        return object("$ref", (v3 ? "#/components/schemas/" : "#/definitions/") + name);
    }

    private JsonObject struct(Struct type) {
        Map<String, Object> properties = new HashMap<>();
        type.fields().forEach(field -> properties.put(field.name(), property(field)));
        List<String> required = type.fields().stream()
                .filter(field -> field.is(Trait.REQUIRED))
                .map(Field::name)
                .toList();
        return object(
                "type", "object",
                "description", type.description().isEmpty() ? null : type.description(),
                "properties", properties,
                "required", required.isEmpty() ? null : required,
                "x-kubernetes-map-type", type.isAtomic() ? "atomic" : null);
    }

    private JsonObject property(Field field) {
        JsonObject schema = schema(field.type());
        if (v3 && schema.has("$ref")) {
            // Version 3 ignores the siblings of a reference.
            schema = object("allOf", List.of(schema));
        }
        if (field.type() instanceof Type.ListOf) {
            String listType = !field.isGranular() ? "atomic" : field.keys().isEmpty() ? "set" : "map";
            schema = schema.with("x-kubernetes-list-type", listType)
                    .with("x-kubernetes-list-map-keys", listType.equals("map") ? field.keys() : null);
        } else if (field.is(Trait.ATOMIC)) {
            schema = schema.with("x-kubernetes-map-type", "atomic");
        }
        boolean keyed = field.is(Trait.MERGE) && !field.keys().isEmpty();
        boolean enumerated =
                v3 && field.type() == Scalar.STRING && !field.choices().isEmpty();
        return schema.with("description", field.description().isEmpty() ? null : field.description())
                .with("default", v3 ? field.defaultValue() : null)
                .with("enum", enumerated ? field.choices() : null)
                .with("x-kubernetes-patch-strategy", patchStrategy(field))
                .with("x-kubernetes-patch-merge-key", keyed ? field.keys().getFirst() : null);
    }

    private static String patchStrategy(Field field) {
        if (field.is(Trait.MERGE)) {
            return field.is(Trait.RETAIN) ? "merge,retainKeys" : "merge";
        }
        return field.is(Trait.RETAIN) ? "retainKeys" : field.is(Trait.REPLACE) ? "replace" : null;
    }

    private JsonObject schema(Type type) {
        return switch (type) {
            case Type.ListOf list -> object("type", "array", "items", schema(list.item()));
            case Type.MapOf map -> object("type", "object", "additionalProperties", schema(map.value()));
            case Struct struct -> named(struct.qualifiedName(), () -> struct(struct));
            case Scalar.STRING -> object("type", "string");
            case Scalar.BOOL -> object("type", "boolean");
            case Scalar.INT -> object("type", "integer", "format", "int32");
            case Scalar.LONG -> object("type", "integer", "format", "int64");
            case Scalar.BYTES -> object("type", "string", "format", "byte");
            case Scalar.TIME, Scalar.MICRO_TIME -> object("type", "string", "format", "date-time");
            case Scalar.OBJECT, Scalar.JSON -> object("type", "object");
            case Scalar.QUANTITY -> named(QUANTITY, () -> stringOr("number"));
            case Scalar.INT_OR_STRING ->
                named(INT_OR_STRING, () -> stringOr("integer").with("format", "int-or-string"));
        };
    }

    private JsonObject stringOr(String other) {
        return v3
                ? object("oneOf", List.of(object("type", "string"), object("type", other)))
                : object("type", "string");
    }

    private JsonObject named(String name, Supplier<JsonObject> schema) {
        if (!schemas.containsKey(name)) {
            schemas.put(name, schema.get());
        }
        return reference(name, v3);
    }
}
