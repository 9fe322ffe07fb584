package network.mycelium.containers.core.document;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.compat.ReleaseGuard;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.FieldException;
import network.mycelium.support.json.Fields;

/// A deployment and its JSON. A change replaces single fields and preserves all others, also those that this version
/// does not know. Fields that start with `x-` belong to the author, such as the object of another orchestrator that the
/// deployment was created from.
///
/// Immutable.
public final class Document {
    /// As UTF-8; it travels in a directive.
    public static final int MAX_BYTES = 15 << 10;
    /// The field with the paths that the image declares as volumes.
    public static final String IMAGE_VOLUMES = "imageVolumes";
    /// The field with the image's own health check, in the form of `health`, which overrides it.
    public static final String IMAGE_HEALTH = "imageHealth";
    /// The field with the ports that the image exposes. While `ports` equals it, they follow the image. Its
    /// prefix lets earlier versions, which refuse unknown fields, still change the deployment.
    public static final String IMAGE_PORTS = "x-image-ports";
    /// The field with the architectures that all images have; of a VM, that of its disk. Earlier versions wrote none.
    public static final String IMAGE_ARCHITECTURES = "x-image-architectures";

    /// The field of a tenant's deployment, with the time of the `namespace` statement that its signer knew, in ms.
    public static final String TENANT = "x-tenant";

    /// The field that a node adds to the document of one stateful replica. It is never signed.
    public static final String ORDINAL = "ordinal";

    private final Map<String, Object> fields;
    private final Deployment deployment;
    private final List<String> unknown;

    private Document(Map<String, Object> fields) {
        this.fields = Collections.unmodifiableMap(DiscoveryReader.completed(ReleaseGuard.removed(fields)));
        List<String> unasked = new ArrayList<>();
        deployment = DeploymentReader.read(Fields.of(this.fields, unasked));
        unknown = List.copyOf(unasked);
        int bytes = text().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw new FieldException(
                    "",
                    "A deployment has at most %d bytes, not %d: put long values into config"
                            .formatted(MAX_BYTES, bytes));
        }
    }

    /// @throws FieldException if a field makes no sense, beginning with its path
    /// @throws IllegalArgumentException if it is no JSON
    public static Document parse(String json) {
        return new Document(fieldsOf(json));
    }

    /// The fields of a whole or partial document, unchecked.
    ///
    /// @throws IllegalArgumentException if the text is too long or not a JSON object
    public static Map<String, Object> fieldsOf(String json) {
        if (json.length() > 4 * MAX_BYTES) {
            throw new FieldException("", "A deployment has at most %d bytes".formatted(MAX_BYTES));
        }
        if (!(JsonText.parse(json) instanceof Map<?, ?> map)) {
            throw new FieldException("", "A deployment must be a JSON object");
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        map.forEach((name, value) -> fields.put(name.toString(), value));
        return fields;
    }

    /// @param fields values as [JsonText] reads them
    /// @throws FieldException as [#parse]
    public static Document of(Map<String, Object> fields) {
        // So that integers of all sizes, and whatever can be written, come out as JSON has them.
        return parse(Json.write(fields));
    }

    public Deployment deployment() {
        return deployment;
    }

    /// Paths of fields that this version does not know: misspelled, or of a newer one. Each with one that is much
    /// alike.
    public List<String> unknown() {
        return unknown;
    }

    /// The same with one field of the outermost object set; null takes it away.
    public Document with(String name, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(fields);
        if (value == null) {
            changed.remove(name);
        } else {
            changed.put(name, value);
        }
        return of(changed);
    }

    /// As it stands in the JSON.
    public Map<String, Object> fields() {
        return fields;
    }

    /// On one line, as it is signed. See [ReleaseGuard] for what that adds.
    public String text() {
        return Json.write(ReleaseGuard.added(fields, deployment, fields.containsKey(TENANT)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Document that && fields.equals(that.fields);
    }

    @Override
    public int hashCode() {
        return fields.hashCode();
    }

    @Override
    public String toString() {
        return text();
    }
}
