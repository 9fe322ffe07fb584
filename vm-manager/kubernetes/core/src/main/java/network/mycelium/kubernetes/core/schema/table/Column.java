package network.mycelium.kubernetes.core.schema.table;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;

/// A column of `kubectl get`.
///
/// @param type `string` or `integer`
/// @param wide whether only `-o wide` shows it
/// @param cell from the object and the present time
public record Column(String name, String type, boolean wide, BiFunction<JsonObject, Instant, Object> cell) {
    static final Column NAME = Column.of("Name", Metadata::name);
    static final Column AGE =
            timed("Age", (object, now) -> Cells.since(object.text("metadata", "creationTimestamp"), now));

    static Column timed(String name, BiFunction<JsonObject, Instant, Object> cell) {
        return new Column(name, "string", false, cell);
    }

    static Column of(String name, Function<JsonObject, Object> cell) {
        return timed(name, (object, _) -> cell.apply(object));
    }

    /// A field, or a placeholder if it is absent.
    static Column text(String name, String absent, String... path) {
        return of(name, object -> Objects.toString(object.at(path), absent));
    }

    static Column number(String name, String... path) {
        return new Column(name, "integer", false, (object, _) -> object.number(path));
    }

    Column widened() {
        return new Column(name, type, true, cell);
    }

    /// An entry of `columnDefinitions`.
    public JsonObject definition() {
        return JsonObject.from(Map.of(
                "name",
                name,
                "type",
                type,
                "format",
                name.equals("Name") ? "name" : "",
                "description",
                "",
                "priority",
                wide ? 1 : 0));
    }
}
