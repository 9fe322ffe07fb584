package network.mycelium.component;

/// How the replicas of an instance relate to each other.
public enum ReplicaLayout {
    /// They are interchangeable. Every eligible node gets one before any node gets a second.
    SPREAD,
    /// Each is an instance of its own, with its own data or fence; see [Ordinals].
    ORDINALS,
    /// All run on one node, with the other instances that use the same data. The label of their [Directive.Spread]
    /// names that group. While none of them is directed, their data is listed under `COMPONENT/GROUP`.
    TOGETHER,
    /// The directive is one of those that [Ordinals#of] derives. It cannot be signed.
    ONE_ORDINAL
}
