package network.mycelium.component;

/// The order in which an update stops the old bundles and starts the new ones.
///
/// @since 3.13
public enum UpdateOrder {
    /// [#START_FIRST] if all replaced bundles that run code declare that they can overlap; else [#STOP_FIRST].
    AUTOMATIC,
    /// The old bundles stop, and then the new ones start, as in an update by the framework.
    STOP_FIRST,
    /// The old bundles stop when the new ones are ready. The plan warns if the two cannot be resolved together, and
    /// the old ones then stop first.
    START_FIRST
}
