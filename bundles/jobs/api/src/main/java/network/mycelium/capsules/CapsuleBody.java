package network.mycelium.capsules;

/// The fields that belong to one kind of capsule.
public sealed interface CapsuleBody permits JobBody, ResultBody, VersionBody, CapsuleBody.Unknown {
    /// The field `kind` of the encoded body.
    String kind();

    /// A kind that a later release defines. Nodes verify, store and forward such a capsule, but cannot sign one.
    record Unknown(String kind) implements CapsuleBody {
        public Unknown {
            Checks.length("kind", kind, 1, 64);
        }
    }
}
