package network.mycelium.containers.provider.compose.translate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.compose.model.Node;

/// The deployment of one Compose service.
///
/// @param source the service, for messages
/// @param imageCheck present if the image's health check applies, with the fields that override it
public record TranslatedService(Node source, Document document, Optional<Map<String, Object>> imageCheck) {
    /// The document with the image's digest, and with its health check as the readiness probe.
    ///
    /// @param pinned the document with the fields that the image sets
    public Document withImage(Document pinned) {
        Document result = document.with("image", pinned.deployment().image());
        if (imageCheck.isEmpty()
                || !(pinned.fields().get(Document.IMAGE_HEALTH) instanceof Map<?, ?> check)
                || !(document.fields().get("probes") instanceof Map<?, ?> own)) {
            return result;
        }
        Map<Object, Object> readiness = new LinkedHashMap<>(check);
        readiness.putAll(imageCheck.get());
        Map<Object, Object> probes = new LinkedHashMap<>(own);
        probes.putIfAbsent("readiness", readiness);
        return result.with("probes", probes);
    }
}
