package network.mycelium.kubernetes.core.object;

/// Names one object.
///
/// @param namespace becomes empty if the kind has none
public record ObjectKey(Kind kind, String namespace, String name) {
    public ObjectKey {
        namespace = kind.isNamespaced() ? namespace : "";
    }

    /// @throws IllegalArgumentException if the API does not serve the object's kind
    public static ObjectKey of(JsonObject object) {
        Kind kind =
                Kind.of(object).orElseThrow(() -> new IllegalArgumentException("unknown kind " + object.text("kind")));
        return new ObjectKey(kind, Metadata.namespace(object), Metadata.name(object));
    }

    public static ObjectKey ofNamespace(String name) {
        return new ObjectKey(Kind.NAMESPACE, "", name);
    }

    /// `NAMESPACE/NAME`, which is the order of lists.
    public String position() {
        return namespace + "/" + name;
    }

    /// `PLURAL/NAMESPACE/NAME`.
    @Override
    public String toString() {
        return kind.plural() + "/" + position();
    }
}
