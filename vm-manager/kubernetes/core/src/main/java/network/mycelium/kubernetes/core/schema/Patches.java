package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.patch.JsonPatch;
import network.mycelium.kubernetes.core.schema.patch.MergePatch;
import network.mycelium.kubernetes.core.schema.patch.StrategicMerge;
import network.mycelium.kubernetes.core.schema.text.JsonBody;
import network.mycelium.kubernetes.core.schema.type.Normalizer;
import network.mycelium.kubernetes.core.schema.type.Schemas;
import network.mycelium.kubernetes.core.schema.type.Struct;

/// JSON patch, merge patch and strategic merge patch.
public final class Patches {
    private Patches() {}

    /// @param type not [PatchType#APPLY]
    /// @param target an object of this kind, or its `Scale`
    /// @return the result, not normalized
    /// @throws StatusException as Kubernetes answers a malformed or failing patch
    public static JsonObject apply(Kind kind, PatchType type, JsonObject target, byte[] patch) {
        return patched(schema(kind, target), type, target, parse(patch, new ArrayList<>()));
    }

    /// Also normalizes the result. Kubernetes answers a wrong type or an unknown field in a patch with Invalid, not
    /// with BadRequest.
    public static JsonObject apply(
            Kind kind,
            PatchType type,
            JsonObject target,
            byte[] patch,
            FieldValidation validation,
            Consumer<String> warnings) {
        Struct schema = schema(kind, target);
        List<String> duplicates = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        JsonObject patched = patched(schema, type, target, parse(patch, duplicates));
        try {
            JsonObject result = Normalizer.normalize(schema, patched, unknown);
            FieldReports.report("duplicate", duplicates, validation, warnings);
            FieldReports.report("unknown", unknown, validation, warnings);
            return result;
        } catch (IllegalArgumentException e) {
            throw StatusException.invalid(
                    kind,
                    Metadata.name(target),
                    List.of(new FieldError("FieldValueInvalid", "patch", "Invalid value: " + e.getMessage())));
        }
    }

    private static Struct schema(Kind kind, JsonObject target) {
        return Schemas.ofBody(target.text("kind")).orElseGet(() -> Schemas.of(kind));
    }

    private static Object parse(byte[] patch, List<String> duplicates) {
        try {
            return JsonBody.parse(new String(patch, UTF_8), duplicates);
        } catch (IllegalArgumentException e) {
            throw StatusException.badRequest("error decoding patch: " + e.getMessage());
        }
    }

    private static JsonObject patched(Struct schema, PatchType type, JsonObject target, Object patch) {
        return switch (type) {
            case JSON -> JsonPatch.apply(target, patch);
            case MERGE -> MergePatch.apply(target, object(patch));
            case STRATEGIC -> StrategicMerge.apply(schema, target, object(patch));
            case APPLY -> throw new IllegalArgumentException("server-side apply needs a manager");
        };
    }

    private static JsonObject object(Object patch) {
        if (patch instanceof JsonObject object) {
            return object;
        }
        throw StatusException.badRequest("error decoding patch: a merge patch is a JSON object");
    }
}
