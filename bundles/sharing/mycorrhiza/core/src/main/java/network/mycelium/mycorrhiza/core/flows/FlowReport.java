package network.mycelium.mycorrhiza.core.flows;

import java.util.List;
import java.util.OptionalDouble;

/// The transfers of a time window. Each list has the largest entry first, and ties are ordered by name.
///
/// @param mostActivePairs at most [FlowAnalyzer#LISTED] pairs
/// @param transferEfficiency the fraction of ended transfers that completed; empty if none ended
/// @param bottleneckNodes at most [FlowAnalyzer#LISTED] providers
/// @param optimalRoutingPercentage the percentage of transfers that their first match served; empty without transfers
public record FlowReport(
        long totalTransfers,
        List<Pair> mostActivePairs,
        List<TypeShare> resourceTypeDistribution,
        OptionalDouble transferEfficiency,
        List<Bottleneck> bottleneckNodes,
        OptionalDouble optimalRoutingPercentage) {
    /// The transfers from one member to another.
    public record Pair(String provider, String requester, long transfers) {}

    /// @param share the fraction of all transfers that include the type; a transfer can include several types
    public record TypeShare(String resourceType, long transfers, double share) {}

    /// A provider with at least ten transfers of a type, and at least twice the mean of the type's other providers.
    ///
    /// @param share its fraction of the transfers of the type
    public record Bottleneck(String node, String resourceType, long transfers, double share) {}
}
