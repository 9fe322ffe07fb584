package network.mycelium.kubernetes.core.object;

/// What a request does about unknown and duplicate fields. Unknown fields are never stored.
public enum FieldValidation {
    IGNORE,
    WARN,
    /// Refuses the request with BadRequest.
    STRICT
}
