package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.component.document.SourceReader;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.text.YamlDocuments;
import network.mycelium.node.text.TextFile;

/// Reads manifest files as kubectl does. Thread-safe.
public final class Manifests {
    /// In characters.
    private static final int MAX_SIZE = 16 << 20;

    private final SourceReader yaml;

    /// One object of a file.
    ///
    /// @param line where it starts, from 1
    /// @param object it has an `apiVersion` and a `kind`, which the API may not serve
    public record Document(int line, JsonObject object) {}

    public Manifests(SourceReader yaml) {
        this.yaml = yaml;
    }

    /// Reads YAML or JSON with any number of documents. It skips empty ones, and replaces a list with its items.
    ///
    /// @param text as [TextFile] decodes it
    /// @throws StatusException BadRequest with the file's name and the line, if any document is invalid
    public List<Document> read(String fileName, String text) {
        if (text.length() > MAX_SIZE) {
            throw StatusException.badRequest(
                    "%s has more than %d characters. Split the file.".formatted(fileName, MAX_SIZE));
        }
        List<Document> documents = new ArrayList<>();
        try {
            for (var document : YamlDocuments.read(yaml, fileName, TextFile.decode(text.getBytes(UTF_8), fileName))) {
                add(fileName, document, documents);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw StatusException.badRequest(e.getMessage());
        }
        return List.copyOf(documents);
    }

    private static void add(String fileName, YamlDocuments.Document document, List<Document> documents) {
        if (!(document.value() instanceof JsonObject object)) {
            throw invalid(fileName, document.line(), "expected an object with apiVersion and kind");
        }
        for (String field : List.of("apiVersion", "kind")) {
            if (object.text(field).isEmpty()) {
                throw invalid(fileName, document.line(), field + " is not set");
            }
        }
        String kind = object.text("kind");
        if (!kind.endsWith("List") || !kind.equals("List") && !object.containsKey("items")) {
            documents.add(new Document(document.line(), object));
            return;
        }
        if (object.has("items") && !(object.get("items") instanceof List)) {
            throw invalid(fileName, document.line(), "items is not a list");
        }
        List<?> items = object.list("items");
        for (int i = 0; i < items.size(); i++) {
            // The items of a typed list, such as PodList, may omit their type.
            Object item =
                    items.get(i) instanceof JsonObject untyped && !untyped.has("kind") && !untyped.has("apiVersion")
                            ? untyped.with("apiVersion", object.get("apiVersion"))
                                    .with("kind", kind.substring(0, kind.length() - "List".length()))
                            : items.get(i);
            int line = i < document.itemLines().size() ? document.itemLines().get(i) : document.line();
            add(fileName, new YamlDocuments.Document(line, item, List.of()), documents);
        }
    }

    private static StatusException invalid(String fileName, int line, String problem) {
        return StatusException.badRequest("%s: Invalid manifest at line %d: %s.".formatted(fileName, line, problem));
    }
}
