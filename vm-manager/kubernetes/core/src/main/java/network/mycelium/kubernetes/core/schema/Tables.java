package network.mycelium.kubernetes.core.schema;

import java.time.Instant;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.schema.table.Column;
import network.mycelium.kubernetes.core.schema.table.Columns;

/// The columns that `kubectl get` prints.
public final class Tables {
    private Tables() {}

    /// The `columnDefinitions` of a table.
    public static List<JsonObject> columns(Kind kind) {
        return Columns.of(kind).stream().map(Column::definition).toList();
    }

    /// The `cells` of an object's row.
    public static List<Object> cells(Kind kind, JsonObject object, Instant now) {
        return Columns.of(kind).stream()
                .map(column -> JsonObject.freeze(column.cell().apply(object, now)))
                .toList();
    }
}
