package network.mycelium.kubernetes.core.schema;

import java.time.Instant;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;

/// The columns that `kubectl get` prints.
public final class Tables {
    private Tables() {}

    /// The `columnDefinitions` of a table.
    public static List<JsonObject> columns(Kind kind) {
        return List.of(JsonObject.object(
                "name", "Name", "type", "string", "format", "name", "description", "", "priority", 0));
    }

    /// The `cells` of an object's row.
    public static List<Object> cells(Kind kind, JsonObject object, Instant now) {
        return List.of(Metadata.name(object));
    }
}
