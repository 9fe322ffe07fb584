package network.mycelium.kubernetes.core.workload.compile;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// The native form of a workload or a Service.
///
/// @param document the deployment or service document. It is incomplete if there is an obstacle
/// @param values the content of each secret that the document names
public record CompiledObject(JsonObject source, JsonObject document, Map<String, String> values, Findings findings) {
    /// The field of a document that names its object.
    public static final String OWNER = "x-kubernetes";
    /// The fields of a workload that can change without a new revision, and without its image.
    public static final List<String> SETTINGS = List.of("replicas", "access", "update");

    private static final int HASH_DIGITS = 16;

    /// Adds the name and the owner to a document.
    ///
    /// @param owner further fields of [#OWNER]
    static CompiledObject of(
            JsonObject source, JsonObject fields, JsonObject owner, Map<String, String> values, Findings findings) {
        ObjectKey key = ObjectKey.of(source);
        if (key.namespace().length() > NativeNames.LONGEST_NAMESPACE) {
            findings.refuse(
                    "metadata.namespace",
                    "Mycelium runs nothing in a namespace of more than %d characters"
                            .formatted(NativeNames.LONGEST_NAMESPACE));
        }
        JsonObject document = fields.with("name", NativeNames.name(key)).with("namespace", key.namespace());
        JsonObject program = key.kind() == Kind.SERVICE ? document : document.without(SETTINGS.toArray(String[]::new));
        JsonObject marker = owner.with("kind", key.kind().plural())
                .with("name", key.name())
                .with("uid", Metadata.uid(source))
                .with("program", NativeNames.hash(program, HASH_DIGITS));
        return new CompiledObject(source, document.with(OWNER, marker), values, findings);
    }

    public ObjectKey key() {
        return ObjectKey.of(source);
    }

    public String instance() {
        return NativeNames.instance(key());
    }

    /// Whether a signed document belongs to this object, and not to an earlier one of the same name.
    public boolean owns(JsonObject signed) {
        return signed.text(OWNER, "uid").equals(Metadata.uid(source));
    }

    /// Whether a signed document differs from this one at most in its [#SETTINGS].
    public boolean hasProgramOf(JsonObject signed) {
        return owns(signed) && signed.text(OWNER, "program").equals(document.text(OWNER, "program"));
    }

    /// The object that a signed document was compiled from; empty for a native deployment.
    public static Optional<ObjectKey> ownerOf(JsonObject signed) {
        return Kind.withPlural(signed.text(OWNER, "kind"))
                .map(kind -> new ObjectKey(kind, signed.text("namespace"), signed.text(OWNER, "name")))
                .filter(key -> !key.name().isEmpty() && NativeNames.name(key).equals(signed.text("name")));
    }

    /// The volumes of all containers of a document.
    public static Stream<JsonObject> volumes(JsonObject document) {
        return Stream.of(List.of(document), document.children("initContainers"), document.children("sidecars"))
                .flatMap(List::stream)
                .flatMap(container -> container.children("volumes").stream());
    }
}
