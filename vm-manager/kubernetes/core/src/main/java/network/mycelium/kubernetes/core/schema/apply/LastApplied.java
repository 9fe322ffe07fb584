package network.mycelium.kubernetes.core.schema.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.type.Struct;

/// The annotation of client-side apply, from which `kubectl apply --server-side` takes an object over.
public final class LastApplied {
    /// The only manager to which this applies.
    public static final String MANAGER = "kubectl";

    private static final String NAME = "kubectl.kubernetes.io/last-applied-configuration";
    private static final List<String> PATH = List.of("metadata", "annotations", NAME);
    private static final int MAX_ANNOTATIONS = 256 << 10;

    private LastApplied() {}

    /// The fields that still have the value that client-side apply gave them. They cause no conflict.
    public static FieldSet unchangedFields(Struct type, JsonObject stored) {
        try {
            TypedValue applied = TypedValue.of(type, JsonObject.parse(stored.text("metadata", "annotations", NAME)));
            return applied.appliedFields().minus(applied.fieldsNotIn(TypedValue.of(type, stored), true));
        } catch (IllegalArgumentException _) {
            // The annotation is absent, or is not a configuration.
            return FieldSet.EMPTY;
        }
    }

    /// Keeps an existing annotation up to date, so that client-side apply still works. One that is too large is
    /// removed.
    public static JsonObject updated(JsonObject merged, JsonObject configuration) {
        if (merged.text("metadata", "annotations", NAME).isEmpty()) {
            return merged;
        }
        JsonObject result = merged.withAt(PATH, configuration.withAt(PATH, null) + "\n");
        long size = Metadata.annotations(result).entrySet().stream()
                .mapToLong(annotation ->
                        annotation.getKey().length() + annotation.getValue().getBytes(UTF_8).length)
                .sum();
        return size > MAX_ANNOTATIONS ? merged.withAt(PATH, null) : result;
    }
}
