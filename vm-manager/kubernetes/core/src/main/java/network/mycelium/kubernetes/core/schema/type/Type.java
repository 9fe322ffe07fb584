package network.mycelium.kubernetes.core.schema.type;

/// The type of a value.
public sealed interface Type permits Scalar, Struct, Type.ListOf, Type.MapOf {
    /// A list.
    record ListOf(Type item) implements Type {}

    /// An object with any names.
    record MapOf(Type value) implements Type {}
}
