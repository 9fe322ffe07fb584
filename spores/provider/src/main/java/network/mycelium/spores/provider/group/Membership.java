package network.mycelium.spores.provider.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.provider.raft.Peers;

/// Decides who belongs to the group: the leader asks it once in a while, and makes the change that it names.
///
/// 1. One node and two nodes all vote; of more, three, five or seven do.
/// 2. Those that are suited best come first, then those of places from which the fewest vote, then those that vote
/// already.
/// 3. Who is silent keeps its place for a grace time, so that a restart moves nothing.
/// 4. A newcomer gets the log first, as a learner, and then votes in place of one that leaves. One at a time.
/// 5. No change leaves a majority of voters that are not there.
/// 6. Of three voters, one that is only silent leaves only for a replacement: two tolerate no failure, while three
/// tolerate another one as soon as it is back.
///
/// Time is handed in, in milliseconds of a clock that only grows. One thread at a time.
final class Membership {
    private static final int LARGE = 50;
    private static final int MIN_VOTERS = 3;

    /// A node that could vote.
    ///
    /// @param member its name in the group
    /// @param rank how well it is suited: the lower the better
    /// @param place where it stands, such as a building; empty if that is not known
    record Node(String member, int rank, String place) {}

    /// What to do next.
    ///
    /// @param why for people
    record Step(List<Change> changes, String why) {
        /// The changes as people read them.
        ///
        /// @param name what people call a node, by its peer id
        String shown(UnaryOperator<String> name) {
            return changes.stream()
                    .map(change -> "%s %s"
                            .formatted(
                                    name.apply(Peers.node(change.node())),
                                    switch (change.kind()) {
                                        case VOTER -> "votes";
                                        case LEARNER -> "learns";
                                        case REMOVED -> "leaves";
                                    }))
                    .collect(Collectors.joining(", "));
        }
    }

    private final long graceMillis;
    /// What was last known of the members of the group, and when.
    private final Map<String, Node> known = new HashMap<>();

    private final Map<String, Long> heard = new HashMap<>();

    Membership(long graceMillis) {
        this.graceMillis = graceMillis;
    }

    /// How many of so many nodes vote.
    static int voters(int nodes) {
        if (nodes < 3) {
            return nodes;
        }
        return nodes < 5 ? 3 : nodes < LARGE ? 5 : 7;
    }

    /// @param self the leader
    /// @param there who is heard now, the leader included
    /// @param expelled whether a member may not belong to the group any more
    Optional<Step> next(
            long now, Configuration group, String self, Collection<Node> there, Predicate<String> expelled) {
        Map<String, Node> here = new HashMap<>();
        there.forEach(node -> here.put(node.member(), node));
        SortedSet<String> gone = gone(now, group, here, expelled);
        if (group.isJoint()) {
            return Optional.empty();
        }
        Map<String, Node> candidates = new HashMap<>(here);
        for (String member : group.members()) {
            if (!gone.contains(member)) {
                candidates.putIfAbsent(member, known.getOrDefault(member, new Node(member, 0, "")));
            }
        }
        candidates.keySet().removeAll(gone);
        Set<String> wanted = choose(candidates.values(), group);
        Optional<String> idle = group.learners().stream()
                .filter(learner -> gone.contains(learner) || !wanted.contains(learner))
                .findFirst();
        if (idle.isPresent()) {
            return Optional.of(new Step(List.of(Change.removed(idle.get())), "a learner is no longer needed"));
        }
        Optional<String> leaver = leaver(group, wanted, gone, self);
        return wanted.stream()
                .filter(member -> !group.voters().contains(member) && here.containsKey(member))
                .min(Comparator.comparing(member -> !group.learners().contains(member)))
                .map(newcomer -> welcome(group, newcomer, leaver, gone))
                .or(() -> leaver.filter(member -> group.voters().size() > MIN_VOTERS || expelled.test(member))
                        .map(member -> new Step(List.of(Change.removed(member)), why(member, gone))))
                .filter(step -> isSafe(group, step.changes(), here.keySet()));
    }

    private SortedSet<String> gone(long now, Configuration group, Map<String, Node> here, Predicate<String> expelled) {
        known.keySet().retainAll(group.members());
        heard.keySet().retainAll(group.members());
        Set<String> peers = here.keySet().stream().map(Peers::node).collect(Collectors.toSet());
        SortedSet<String> gone = new TreeSet<>();
        for (String member : group.members()) {
            Node node = here.get(member);
            if (node != null) {
                known.put(member, node);
                heard.put(member, now);
            }
            // Under another name it came back because it lost what it had.
            boolean lost = node == null && peers.contains(Peers.node(member));
            boolean silent = now - heard.computeIfAbsent(member, m -> now) > graceMillis;
            if (lost || silent || expelled.test(member)) {
                gone.add(member);
            }
        }
        return gone;
    }

    private static Set<String> choose(Collection<Node> candidates, Configuration group) {
        List<Node> left = new ArrayList<>(candidates);
        Map<String, Integer> places = new HashMap<>();
        Set<String> chosen = new LinkedHashSet<>();
        for (int i = voters(candidates.size()); i > 0; i--) {
            Node next = left.stream()
                    .min(Comparator.comparingInt(Node::rank)
                            .thenComparing(node -> places.getOrDefault(node.place(), 0))
                            .thenComparing(node -> !group.voters().contains(node.member()))
                            .thenComparing(node -> !group.learners().contains(node.member()))
                            .thenComparing(Node::member))
                    .orElseThrow();
            left.remove(next);
            places.merge(next.place(), 1, Integer::sum);
            chosen.add(next.member());
        }
        return chosen;
    }

    /// The voter that goes next, if one should: rather one that is not there, and the leader last.
    private static Optional<String> leaver(Configuration group, Set<String> wanted, Set<String> gone, String self) {
        return group.voters().stream()
                .filter(member -> !wanted.contains(member))
                .min(Comparator.comparing((String member) -> !gone.contains(member))
                        .thenComparing(member -> member.equals(self)));
    }

    private static String why(String member, Set<String> gone) {
        return gone.contains(member) ? "a member is unreachable" : "a member is no longer needed";
    }

    private static Step welcome(Configuration group, String newcomer, Optional<String> leaver, Set<String> gone) {
        if (!group.learners().contains(newcomer)) {
            return new Step(List.of(Change.learner(newcomer)), "the new member votes when it has caught up");
        }
        return leaver.map(
                        member -> new Step(List.of(Change.voter(newcomer), Change.removed(member)), why(member, gone)))
                .orElseGet(() -> new Step(List.of(Change.voter(newcomer)), "the group needs another voter"));
    }

    /// Whether more than half of those who vote after it are there.
    private static boolean isSafe(Configuration group, List<Change> changes, Set<String> here) {
        Set<String> voters = new TreeSet<>(group.voters());
        for (Change change : changes) {
            if (change.kind() == Change.Kind.VOTER) {
                voters.add(change.node());
            } else {
                voters.remove(change.node());
            }
        }
        return voters.stream().filter(here::contains).count() > voters.size() / 2;
    }
}
