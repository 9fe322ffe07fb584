package network.mycelium.kubernetes.core.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.type.Defaults;
import network.mycelium.kubernetes.core.schema.type.Normalizer;
import network.mycelium.kubernetes.core.schema.type.Schemas;
import network.mycelium.kubernetes.core.schema.validation.GeneratedFields;
import network.mycelium.kubernetes.core.schema.validation.Validator;

/// The schema, defaults and validation of each kind, as Kubernetes has them.
public final class ObjectRules {
    private ObjectRules() {}

    /// Checks the types of all fields, and drops unknown fields, nulls and what Kubernetes omits when empty.
    ///
    /// @throws StatusException BadRequest
    public static JsonObject normalize(
            Kind kind, JsonObject object, FieldValidation validation, Consumer<String> warnings) {
        try {
            List<String> unknown = new ArrayList<>();
            JsonObject result = Normalizer.normalize(Schemas.of(kind), object, unknown);
            FieldReports.report("unknown", unknown, validation, warnings);
            return result;
        } catch (IllegalArgumentException e) {
            throw FieldReports.undecodable(kind.kindName(), e);
        }
    }

    /// Adds the defaults to a normalized object, including the initial `status` if it has none. It moves a Secret's
    /// `stringData` into `data`. Applying it twice changes nothing.
    public static JsonObject withDefaults(Kind kind, JsonObject object) {
        return Defaults.apply(Schemas.of(kind), object);
    }

    /// Adds what the server derives and no manager owns, such as the selector of a Job and the IP family of a Service.
    ///
    /// @param object with its defaults and its `uid`
    /// @param stored empty for a creation
    public static JsonObject withGenerated(Kind kind, JsonObject object, Optional<JsonObject> stored) {
        return GeneratedFields.add(kind, object, stored);
    }

    /// Validates an object with its defaults, including its metadata and its immutable fields.
    ///
    /// @param stored empty for a creation
    /// @return at most 100 errors
    public static List<FieldError> validate(Kind kind, JsonObject object, Optional<JsonObject> stored) {
        // A controller may have stored it without its defaults. No rule compares the managed fields.
        return Validator.validate(
                kind,
                object,
                stored.map(old -> Metadata.with(old, "managedFields", null))
                        .map(old -> withDefaults(kind, normalize(kind, old, FieldValidation.IGNORE, _ -> {}))));
    }
}
