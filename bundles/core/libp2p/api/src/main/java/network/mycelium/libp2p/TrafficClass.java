package network.mycelium.libp2p;

/// The priority of what this side writes to a [Stream], highest first. It is local: each side sets its own.
///
/// @since 1.6
public enum TrafficClass {
    /// Small messages whose delay looks like a failure: heartbeats, votes, leases and reports. They leave first.
    /// A write of more than 16 KiB counts as [#DEFAULT].
    CONTROL,
    /// Services and commands.
    DEFAULT,
    /// Transfers that may take longer: blocks, images, bundles, snapshots. They leave last, slow down when the round
    /// trip grows, and count against the node's upload limit.
    BULK
}
