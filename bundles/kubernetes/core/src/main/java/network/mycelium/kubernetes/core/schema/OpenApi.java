package network.mycelium.kubernetes.core.schema;

import java.util.Optional;

/// The OpenAPI documents of the served kinds.
public final class OpenApi {
    private OpenApi() {}

    /// A response body.
    public record Document(String contentType, byte[] content) {}

    /// @param path starts with `/openapi/`
    /// @param accept the request's `Accept` header, or empty
    /// @return empty if there is no such document
    public static Optional<Document> at(String path, String accept) {
        return Optional.empty();
    }
}
