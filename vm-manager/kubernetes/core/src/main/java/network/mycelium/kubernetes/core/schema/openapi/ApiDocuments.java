package network.mycelium.kubernetes.core.schema.openapi;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.schema.type.Schemas;

/// OpenAPI documents with the schemas of kinds, and the operations on single objects. Clients look up a kind's patch
/// formats and query parameters in these operations.
public final class ApiDocuments {
    private static final JsonObject INFO = object("title", "Kubernetes API subset of Mycelium", "version", "v1.34");
    private static final List<String> WRITE_PARAMETERS = List.of("dryRun", "fieldManager", "fieldValidation");
    private static final String JSON = "application/json";

    private final boolean v3;
    private final List<String> patchTypes;

    private ApiDocuments(boolean v3, List<String> patchTypes) {
        this.v3 = v3;
        this.patchTypes = patchTypes;
    }

    /// Such as `apis/apps/v1`.
    public static String groupPath(Kind kind) {
        return (kind.group().isEmpty() ? "api/" : "apis/") + kind.apiVersion();
    }

    /// @param patchTypes the media types of PATCH
    public static JsonObject v3(List<Kind> kinds, List<String> patchTypes) {
        return object("openapi", "3.0.0", "info", INFO)
                .with("paths", new ApiDocuments(true, patchTypes).paths(kinds))
                .with("components", object("schemas", Definitions.of(kinds, true)));
    }

    /// @param patchTypes the media types of PATCH
    public static JsonObject v2(List<Kind> kinds, List<String> patchTypes) {
        return object("swagger", "2.0", "info", INFO)
                .with("paths", new ApiDocuments(false, patchTypes).paths(kinds))
                .with("definitions", Definitions.of(kinds, false));
    }

    private Map<String, Object> paths(List<Kind> kinds) {
        Map<String, Object> paths = new HashMap<>();
        for (Kind kind : kinds) {
            String collection =
                    "/" + groupPath(kind) + (kind.isNamespaced() ? "/namespaces/{namespace}/" : "/") + kind.plural();
            List<String> scope = kind.isNamespaced() ? List.of("namespace") : List.of();
            List<String> named =
                    Stream.concat(scope.stream(), Stream.of("name")).toList();
            // Without the patch operation, clients would validate a read-only kind themselves and hide the server's
            // reason.
            paths.put(
                    collection,
                    object("parameters", parameters("path", scope), "post", write(kind, "post", List.of(JSON))));
            paths.put(
                    collection + "/{name}",
                    object("parameters", parameters("path", named), "get", operation(kind, "get"))
                            .with("put", write(kind, "put", List.of(JSON)))
                            .with("patch", write(kind, "patch", patchTypes)));
        }
        return paths;
    }

    private List<JsonObject> parameters(String in, List<String> names) {
        return names.stream()
                .map(name -> object("name", name, "in", in, "required", in.equals("path"))
                        .with(v3 ? "schema" : "type", v3 ? object("type", "string") : "string"))
                .toList();
    }

    private JsonObject operation(Kind kind, String action) {
        JsonObject schema =
                object("schema", Definitions.reference(Schemas.of(kind).qualifiedName(), v3));
        JsonObject response = v3 ? object("content", object(JSON, schema)) : schema;
        return object("responses", object("200", response.with("description", "OK")))
                .with("x-kubernetes-action", action)
                .with(Definitions.KIND_EXTENSION, Definitions.groupVersionKind(kind));
    }

    private JsonObject write(Kind kind, String action, List<String> mediaTypes) {
        JsonObject operation = operation(kind, action).with("parameters", parameters("query", WRITE_PARAMETERS));
        Map<String, Object> content = new HashMap<>();
        mediaTypes.forEach(type -> content.put(type, JsonObject.EMPTY));
        return v3
                ? operation.with("requestBody", object("required", true, "content", content))
                : operation.with("consumes", mediaTypes);
    }
}
