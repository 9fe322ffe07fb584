package network.mycelium.spores.provider.surroundings;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.membership.Quorum;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.surroundings.MemberReport.State;

/// What other reachable nodes report of one group. This node's own report is left out: it may be old, and the member
/// itself knows better.
public record Reports(List<Told> all) {
    /// @param member its name in the group
    public record Told(String peer, String member, MemberReport report) {}

    /// @param group see [Founding#group]
    public static Reports of(ClusterView network, String group) {
        String self = network.self().toString();
        return new Reports(network.neighbours().stream()
                .filter(one -> !one.peer().equals(self))
                .flatMap(one -> one
                        .report()
                        .filter(report -> report.group().equals(group))
                        .map(report -> new Told(one.peer(), one.peer() + "#" + report.mark(), report))
                        .stream())
                .toList());
    }

    public Optional<Told> leader() {
        return all.stream().filter(one -> one.report().state() == State.LEADS).findFirst();
    }

    /// The names of all that report, and this node's own.
    public List<String> heard(String own) {
        return Stream.concat(Stream.of(own), all.stream().map(Told::member)).toList();
    }

    /// The names of those that take themselves for members, and have no leader.
    public List<String> waiting() {
        return all.stream()
                .filter(one -> one.report().state() == State.WAITS)
                .map(Told::member)
                .toList();
    }

    /// The peer ids of the voters that run with another journal than the one that has the vote.
    public List<String> withoutJournal(Configuration known) {
        List<String> voters = known.voters().stream().map(Peers::node).toList();
        return all.stream()
                .filter(one -> voters.contains(one.peer()) && !known.votes(one.member()))
                .map(Told::peer)
                .toList();
    }

    /// Who says that it belongs to the group, the leader first.
    public List<PeerId> members() {
        return all.stream()
                .filter(one -> one.report().state() != State.SPARE)
                .sorted(Comparator.comparing(one -> one.report().state()))
                .map(one -> PeerId.parse(one.peer()))
                .toList();
    }

    /// Whether those who are heard and have no leader have all that was acknowledged: half of all voters do, for each
    /// majority has one of them. While the group changes, that is half of the old ones and half of the new ones.
    ///
    /// @param own this node's name there
    public boolean haveAll(Configuration configuration, String own) {
        Set<String> left = all.stream()
                .filter(one -> one.report().last().isPresent())
                .map(Told::member)
                .collect(Collectors.toSet());
        left.add(own);
        return leader().isEmpty()
                && configuration.votes(own)
                && isHalf(configuration.voters(), left)
                && isHalf(configuration.outgoing(), left);
    }

    /// As [#haveAll], but they are too few to elect a leader.
    public boolean areHalf(Configuration configuration, String own) {
        return haveAll(configuration, own) && !areMajority(configuration, own);
    }

    /// Whether the voters that report are a majority, together with this node.
    public boolean areMajority(Configuration configuration, String own) {
        Map<String, Boolean> votes = new HashMap<>();
        heard(own).forEach(member -> votes.put(member, true));
        return configuration.vote(votes) == Quorum.Result.WON;
    }

    private static boolean isHalf(Set<String> voters, Set<String> left) {
        return 2 * voters.stream().filter(left::contains).count() >= voters.size();
    }

    /// Whether the group has a leader and this node's member is not in it any more. It takes more than the word of one
    /// that this node does not know: a voter of the group as it was must say that there is a leader. A sole voter
    /// knows no other one.
    ///
    /// @param known the group as this node knows it
    public boolean goesOnWithout(String mark, Configuration known) {
        List<String> voters = known.voters().stream().map(Peers::node).toList();
        return leader().isPresent()
                && all.stream().noneMatch(one -> one.report().members().contains(mark))
                && all.stream()
                        .filter(one -> one.report().state() == State.LEADS
                                || one.report().state() == State.FOLLOWS)
                        .anyMatch(one -> voters.contains(one.peer())
                                || known.voters().stream().map(Peers::mark).allMatch(mark::equals));
    }

    /// A member with its last entry.
    public record Survivor(String member, Position last) {}

    /// Who lost least, where the majority is gone: this node, or a voter that it knows. A node that never belonged to
    /// the group knows none, and takes the word of all.
    ///
    /// @param known the group as this node knows it
    /// @param here this node's own
    public Survivor latest(Configuration known, Survivor here) {
        return Stream.concat(
                        Stream.of(here),
                        all.stream()
                                .filter(one -> known.members().isEmpty() || known.votes(one.member()))
                                .flatMap(one ->
                                        one.report().last().map(last -> new Survivor(one.member(), last)).stream()))
                .max(Comparator.comparing(Survivor::last))
                .orElseThrow();
    }
}
