package network.mycelium.kubernetes.provider.server;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.Tables;

/// The form in which a client wants objects: whole, as table rows, or only their metadata.
///
/// @param includeObject what a table row carries: `None`, `Metadata` or `Object`
record Presentation(Form form, String includeObject) {
    private static final String META = "meta.k8s.io/v1";

    enum Form {
        OBJECT,
        TABLE,
        METADATA
    }

    /// Chooses the first acceptable type of the `Accept` header. Every response is JSON.
    ///
    /// @throws StatusException NotAcceptable
    static Presentation of(ApiRequest request) {
        for (String range : request.header("Accept").split(",", -1)) {
            List<String> parts =
                    Arrays.stream(range.split(";", -1)).map(String::strip).toList();
            if (!List.of("", "*/*", "application/*", ApiRequest.JSON).contains(parts.getFirst())) {
                continue;
            }
            String as = parts.stream()
                    .filter(part -> part.startsWith("as="))
                    .findFirst()
                    .orElse("");
            if (as.isEmpty()) {
                return new Presentation(Form.OBJECT, "");
            }
            if (parts.contains("v=v1") && as.equals("as=Table")) {
                return new Presentation(Form.TABLE, request.parameter("includeObject"));
            }
            if (parts.contains("v=v1") && as.startsWith("as=PartialObjectMetadata")) {
                return new Presentation(Form.METADATA, "");
            }
        }
        throw new StatusException(
                406, "NotAcceptable", "only the following media types are accepted: application/json");
    }

    JsonObject single(Kind kind, JsonObject object, Instant now) {
        return switch (form) {
            case OBJECT -> object;
            case METADATA -> partial(object);
            case TABLE ->
                envelope(kind, JsonObject.object("resourceVersion", object.at("metadata", "resourceVersion")))
                        .with("rows", List.of(item(kind, object, now)));
        };
    }

    /// A list without its items.
    JsonObject envelope(Kind kind, JsonObject metadata) {
        return switch (form) {
            case OBJECT ->
                JsonObject.object(
                        "apiVersion", kind.apiVersion(), "kind", kind.kindName() + "List", "metadata", metadata);
            case METADATA ->
                JsonObject.object("apiVersion", META, "kind", "PartialObjectMetadataList", "metadata", metadata);
            case TABLE ->
                JsonObject.object(
                        "apiVersion",
                        META,
                        "kind",
                        "Table",
                        "metadata",
                        metadata,
                        "columnDefinitions",
                        Tables.columns(kind));
        };
    }

    String itemsField() {
        return form == Form.TABLE ? "rows" : "items";
    }

    JsonObject item(Kind kind, JsonObject object, Instant now) {
        return switch (form) {
            case OBJECT -> object.without("apiVersion", "kind");
            case METADATA -> partial(object);
            case TABLE ->
                JsonObject.object(
                        "cells",
                        Tables.cells(kind, object, now),
                        "object",
                        switch (includeObject) {
                            case "None" -> null;
                            case "Object" -> object;
                            default -> partial(object);
                        });
        };
    }

    /// The object of a `BOOKMARK` event.
    JsonObject bookmark(Kind kind, JsonObject metadata) {
        JsonObject object =
                JsonObject.object("apiVersion", kind.apiVersion(), "kind", kind.kindName(), "metadata", metadata);
        return switch (form) {
            case OBJECT -> object;
            case METADATA -> partial(object);
            case TABLE -> envelope(kind, metadata.without("annotations")).with("rows", List.of());
        };
    }

    private static JsonObject partial(JsonObject object) {
        return JsonObject.object(
                "apiVersion", META, "kind", "PartialObjectMetadata", "metadata", object.child("metadata"));
    }
}
