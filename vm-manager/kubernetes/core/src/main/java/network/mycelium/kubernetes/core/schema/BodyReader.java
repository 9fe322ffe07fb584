package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.component.document.SourceReader;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.text.JsonBody;
import network.mycelium.kubernetes.core.schema.text.YamlDocuments;
import network.mycelium.kubernetes.core.schema.type.ProtobufDecoder;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.text.TextFile;

/// Decodes request bodies. Thread-safe.
public final class BodyReader {
    private static final String JSON = "application/json";
    private static final String YAML = "application/yaml";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String SOURCE = "request body";

    private final SourceReader yaml;

    public BodyReader(SourceReader yaml) {
        this.yaml = yaml;
    }

    /// Decodes an object, `DeleteOptions`, a `Scale` or a `SelfSubjectAccessReview`. It checks no schema.
    ///
    /// @param mediaType without parameters: JSON, YAML, protobuf or that of [PatchType#APPLY]
    /// @param validation decides about duplicate fields in JSON. In YAML they are always refused
    /// @throws StatusException BadRequest or UnsupportedMediaType
    public JsonObject read(String mediaType, byte[] body, FieldValidation validation, Consumer<String> warnings) {
        try {
            if (mediaType.equals(PROTOBUF)) {
                return ProtobufDecoder.decode(body);
            }
            if (mediaType.equals(JSON)) {
                return json(new String(body, UTF_8), validation, warnings);
            }
            if (mediaType.equals(YAML) || mediaType.equals(PatchType.APPLY.mediaType())) {
                // kubectl and Helm send JSON under this type.
                String text = TextFile.decode(body, SOURCE);
                return text.startsWith("{")
                                && (JsonBody.countValues(text) > JsonBody.MAX_VALUES || JsonText.isValue(text))
                        ? json(text, validation, warnings)
                        : yaml(text);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw StatusException.badRequest(e.getMessage());
        }
        throw StatusException.unsupportedMediaType(
                "the body of the request was in an unknown format - accepted media types include: "
                        + String.join(", ", JSON, YAML, PROTOBUF));
    }

    private static JsonObject json(String text, FieldValidation validation, Consumer<String> warnings) {
        List<String> duplicates = new ArrayList<>();
        JsonObject object = object(JsonBody.parse(text, duplicates));
        try {
            FieldReports.report("duplicate", duplicates, validation, warnings);
        } catch (IllegalArgumentException e) {
            throw object.text("kind").isEmpty() ? e : FieldReports.undecodable(object.text("kind"), e);
        }
        return object;
    }

    private JsonObject yaml(String text) {
        List<YamlDocuments.Document> documents = YamlDocuments.read(yaml, SOURCE, text);
        if (documents.size() > 1) {
            throw new IllegalArgumentException(
                    "the body has a second document at line %d; send one object in each request"
                            .formatted(documents.get(1).line()));
        }
        return object(documents.isEmpty() ? null : documents.getFirst().value());
    }

    private static JsonObject object(Object value) {
        if (value instanceof JsonObject object) {
            return object;
        }
        throw new IllegalArgumentException("the body of the request is not an object");
    }
}
