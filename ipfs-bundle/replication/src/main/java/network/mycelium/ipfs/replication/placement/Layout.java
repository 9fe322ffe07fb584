package network.mycelium.ipfs.replication.placement;

import java.util.function.Function;
import java.util.function.ToIntFunction;

/// Which nodes are preferred for the replicas of one root.
///
/// A layout has groups, over which replicas are spread evenly, and a cost, by which a new place is chosen. Groups are
/// by what hardly ever changes, and replicas move for them. Costs change all the time, and no replica moves for them.
public enum Layout {
    /// Random, so each node gets an equal share.
    EVEN(member -> "", member -> 0),
    /// Nodes that are always there first, then those that come and go, then clients.
    HIERARCHY_AWARE(member -> "", Candidate::tier),
    /// Over as many regions as there are.
    GEOGRAPHIC_DISTRIBUTION(Candidate::region, member -> 0),
    /// Over members admitted by different operators, so that none of these alone decides who has all replicas.
    TRUST_DIVERSIFICATION(Candidate::sponsor, member -> 0),
    /// Prefers nodes with idle CPUs.
    PERFORMANCE_OPTIMIZED(member -> "", member -> member.load() / Layout.BAND),
    /// Nodes with much space first.
    EMPTIEST(member -> "", member -> member.full() / Layout.BAND),
    /// Over regions, and there where most space is.
    REGIONS_BY_SPACE(Candidate::region, member -> member.full() / Layout.BAND);

    /// Percent within which nodes count as equal, so that not all that is new goes to one of them.
    private static final int BAND = 25;

    private final Function<Candidate, Object> group;
    private final ToIntFunction<Candidate> cost;

    Layout(Function<Candidate, Object> group, ToIntFunction<Candidate> cost) {
        this.group = group;
        this.cost = cost;
    }

    Object group(Candidate member) {
        return group.apply(member);
    }

    int cost(Candidate member) {
        return cost.applyAsInt(member);
    }
}
