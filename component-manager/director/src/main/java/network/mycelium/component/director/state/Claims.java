package network.mycelium.component.director.state;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;

/// Decides who becomes the first owner of a replica that has no signed home, as in a directive of an older version.
final class Claims {
    private static final int NAMED = 5;

    private Claims() {}

    /// Why this node may not claim a replica, or empty if it may. Without a record, any node may have the data, so
    /// all must be reachable. Nodes that serve come first, then those with the newest copies.
    ///
    /// @param absent names of the members that may run instances and are unreachable
    /// @param pending names of the reachable ones that have not reported what they store
    static Optional<String> objection(
            String key, Pin pin, NetworkView network, List<String> absent, List<String> pending) {
        if (!absent.isEmpty()) {
            return mayBeOn("an unreachable node", absent);
        }
        if (!pending.isEmpty()) {
            return mayBeOn("a node that has not listed its data yet", pending);
        }
        Set<String> candidates = new TreeSet<>(pin.copies().keySet());
        candidates.add(network.self());
        network.living().values().stream()
                .filter(one -> one.state().running().stream().anyMatch(running -> isStarted(running, key)))
                .forEach(one -> candidates.add(one.peer()));
        candidates.removeIf(peer -> pin.ownedBy(peer).isPresent());
        List<String> first = candidates.stream()
                .sorted(Comparator.<String, Boolean>comparing(peer -> !serves(peer, key, network))
                        .thenComparing(peer -> pin.copies().getOrDefault(peer, Instant.MIN), Comparator.reverseOrder()))
                .limit(pin.unbound())
                .toList();
        return first.contains(network.self())
                ? Optional.empty()
                : Optional.of(
                        "its data is on " + first.stream().map(network.name()).collect(Collectors.joining(", ")));
    }

    private static Optional<String> mayBeOn(String kind, List<String> names) {
        return Optional.of("no node is recorded as having its data, which may be on %s: %s%s"
                .formatted(
                        kind,
                        String.join(", ", names.subList(0, Math.min(NAMED, names.size()))),
                        names.size() > NAMED ? " and %d more".formatted(names.size() - NAMED) : ""));
    }

    /// The replica that this node claims. Older versions number replicas by the order of their nodes' peer ids.
    static int replica(String key, Pin pin, NetworkView network) {
        Set<Integer> bound = pin.bindings().stream().map(Binding::replica).collect(Collectors.toSet());
        int place = (int) network.living().values().stream()
                .filter(one -> one.peer().compareTo(network.self()) < 0 && one.runs(key))
                .count();
        return IntStream.concat(
                        IntStream.of(place).filter(one -> one < bound.size() + pin.unbound()),
                        IntStream.rangeClosed(0, bound.size()))
                .filter(one -> !bound.contains(one))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isStarted(Running running, String key) {
        return running.component().equals(key)
                && NodeState.isPlaced(running.state())
                && !running.state().equals(NodeState.UNFIT);
    }

    private static boolean serves(String peer, String key, NetworkView network) {
        LiveMember member = network.living().get(peer);
        return member != null && member.runs(key);
    }
}
