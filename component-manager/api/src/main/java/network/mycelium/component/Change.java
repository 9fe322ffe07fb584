package network.mycelium.component;

/// A wish to change what runs.
///
/// @param spec `NAME`, `NAME@VERSION` or `NAME@RANGE`
/// @param holder who wants it; kept as the reason of a load, and survives restarts
/// @param force load a component that is in quarantine, or unload one that others hold
/// @param order of an update or a rollback
public record Change(Kind kind, String spec, String holder, boolean force, UpdateOrder order) {
    /// In the automatic order.
    public Change(Kind kind, String spec, String holder, boolean force) {
        this(kind, spec, holder, force, UpdateOrder.AUTOMATIC);
    }

    public enum Kind {
        LOAD,
        /// Gives up the holder's wish; the component goes if nobody else needs it.
        UNLOAD,
        /// To the highest version that the spec allows. Never to one that is older than what runs, unless the spec
        /// does not allow that. The spec may also name a library that components use: then its users move.
        UPDATE,
        /// Back to the bundles and wires from before the last update.
        ROLLBACK
    }
}
