package network.mycelium.mycorrhiza.core.market.context;

/// The conditions of the host on which an offer can depend.
///
/// @param busy other programs use the CPUs; it matters only for terms that share when idle
/// @param onBattery it matters only for terms that require mains power
/// @param maintenance the node offers nothing
public record HostState(boolean busy, boolean onBattery, boolean maintenance) {
    /// An idle host on mains power.
    public static final HostState IDLE = new HostState(false, false, false);
}
