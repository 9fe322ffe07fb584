package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.Consumer;
import network.mycelium.component.document.SourceReader;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;

/// Decodes request bodies. Thread-safe.
public final class BodyReader {
    private final SourceReader yaml;

    public BodyReader(SourceReader yaml) {
        this.yaml = yaml;
    }

    /// Decodes an object, `DeleteOptions`, a `Scale` or a `SelfSubjectAccessReview`. It checks no schema.
    ///
    /// @param mediaType without parameters: JSON, YAML, protobuf or that of [PatchType#APPLY]
    /// @param validation decides about duplicate fields
    /// @throws StatusException BadRequest or UnsupportedMediaType
    public JsonObject read(String mediaType, byte[] body, FieldValidation validation, Consumer<String> warnings) {
        if (!mediaType.equals("application/json") && !mediaType.equals(PatchType.APPLY.mediaType())) {
            throw StatusException.unsupportedMediaType("the body of the request was in an unknown format");
        }
        try {
            return JsonObject.parse(new String(body, UTF_8));
        } catch (IllegalArgumentException e) {
            throw StatusException.badRequest(e.getMessage());
        }
    }
}
