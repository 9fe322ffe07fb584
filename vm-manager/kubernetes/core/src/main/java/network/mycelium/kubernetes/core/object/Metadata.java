package network.mycelium.kubernetes.core.object;

import java.util.List;
import java.util.Map;

/// Reads and sets the fields of an object's `metadata`. An absent field is empty or 0.
public final class Metadata {
    private static final String METADATA = "metadata";

    private Metadata() {}

    public static String name(JsonObject object) {
        return object.text(METADATA, "name");
    }

    public static String namespace(JsonObject object) {
        return object.text(METADATA, "namespace");
    }

    public static String uid(JsonObject object) {
        return object.text(METADATA, "uid");
    }

    public static long generation(JsonObject object) {
        return object.number(METADATA, "generation");
    }

    /// The `resourceVersion` of a stored object.
    public static long version(JsonObject object) {
        String version = object.text(METADATA, "resourceVersion");
        return version.isEmpty() ? 0 : Long.parseLong(version);
    }

    public static Map<String, String> labels(JsonObject object) {
        return object.pairs(METADATA, "labels");
    }

    public static Map<String, String> annotations(JsonObject object) {
        return object.pairs(METADATA, "annotations");
    }

    public static List<JsonObject> owners(JsonObject object) {
        return object.children(METADATA, "ownerReferences");
    }

    public static List<String> finalizers(JsonObject object) {
        return object.texts(METADATA, "finalizers");
    }

    /// Whether the object was deleted, and waits for its finalizers.
    public static boolean isTerminating(JsonObject object) {
        return object.has(METADATA, "deletionTimestamp");
    }

    /// A copy with one field of the metadata set. Null or an empty list removes the field.
    public static JsonObject with(JsonObject object, String field, Object value) {
        boolean empty = value instanceof List<?> list && list.isEmpty();
        return object.withAt(List.of(METADATA, field), empty ? null : value);
    }

    /// An entry of `ownerReferences` that names a stored object as the controller.
    public static JsonObject controllerReference(JsonObject owner) {
        return JsonObject.from(Map.of(
                "apiVersion", owner.text("apiVersion"),
                "kind", owner.text("kind"),
                "name", name(owner),
                "uid", uid(owner),
                "controller", true,
                "blockOwnerDeletion", true));
    }
}
