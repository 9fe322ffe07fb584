package network.mycelium.kubernetes.core.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.schema.openapi.ApiDocuments;
import network.mycelium.kubernetes.core.schema.openapi.SwaggerProtobuf;

/// The OpenAPI documents of the served kinds. Each is built at its first request. Thread-safe.
public final class OpenApi {
    private static final String V2 = "/openapi/v2";
    private static final String V3 = "/openapi/v3";
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
    private static final List<String> PATCH_TYPES =
            Stream.of(PatchType.values()).map(PatchType::mediaType).toList();
    private static final Map<String, List<Kind>> GROUPS =
            Stream.of(Kind.values()).collect(Collectors.groupingBy(ApiDocuments::groupPath));
    private static final Map<String, Document> BUILT = new ConcurrentHashMap<>();

    private OpenApi() {}

    /// A response body.
    ///
    /// @param content shared between requests; read-only
    public record Document(String contentType, byte[] content) {}

    /// @param path starts with `/openapi/`
    /// @param accept the request's `Accept` header, or empty
    /// @return empty if there is no such document
    public static Optional<Document> at(String path, String accept) {
        boolean protobuf = path.equals(V2) && accept.contains("+protobuf");
        return Optional.ofNullable(
                BUILT.computeIfAbsent((protobuf ? PROTOBUF : JSON) + path, _ -> build(path, protobuf)));
    }

    /// Null for an unknown path.
    private static Document build(String path, boolean protobuf) {
        if (path.equals(V2)) {
            JsonObject all = ApiDocuments.v2(List.of(Kind.values()), PATCH_TYPES);
            return protobuf ? new Document(PROTOBUF, SwaggerProtobuf.encode(all)) : new Document(JSON, all.toBytes());
        }
        if (path.equals(V3)) {
            Map<String, Object> index = new HashMap<>();
            GROUPS.keySet().forEach(group -> index.put(group, Map.of("serverRelativeURL", V3 + "/" + group)));
            return new Document(JSON, JsonObject.object("paths", index).toBytes());
        }
        List<Kind> kinds = path.startsWith(V3 + "/") ? GROUPS.get(path.substring(V3.length() + 1)) : null;
        return kinds == null
                ? null
                : new Document(JSON, ApiDocuments.v3(kinds, PATCH_TYPES).toBytes());
    }
}
