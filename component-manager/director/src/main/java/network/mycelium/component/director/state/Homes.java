package network.mycelium.component.director.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.Directive.State.Kind;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.state.StateBinding.Start;

/// Computes the homes that a stateful directive is signed with.
public final class Homes {
    private Homes() {}

    /// Keeps the homes of the directive before, and gives a home to each replica that has none.
    ///
    /// @param placement gives the nodes that a directive would be placed on now
    /// @param running whether a node serves the instance now
    public static Directive assign(
            Directive directive,
            Optional<Directive> before,
            StateView view,
            Function<Directive, List<String>> placement,
            Predicate<String> running) {
        Directive carried = carried(directive, before);
        Kind kind = carried.state().kind();
        Optional<Pin> pin = view.pin(carried);
        if (kind == Kind.UNDECLARED || pin.isEmpty()) {
            return carried;
        }
        Map<Integer, Home> homes = new TreeMap<>();
        carried.state().homes().forEach(home -> homes.put(home.replica(), home));
        List<Binding> known = view.bindings(carried);
        known.forEach(one ->
                homes.putIfAbsent(one.replica(), new Home(one.replica(), one.owner(), one.generation(), one.start())));
        // Replicas that an older version started may have data on a node that is unreachable now.
        int uncertain = before.filter(one -> one.state().kind() != Kind.NONE)
                .map(Directive::count)
                .orElse(0);
        List<String> placed = placement.apply(carried);
        boolean hasUnusedCopy = pin.get().copies().keySet().stream()
                .anyMatch(peer -> !placed.contains(peer)
                        && known.stream().noneMatch(one -> one.owner().equals(peer)));
        Deque<String> free = placed.stream()
                .filter(peer -> known.stream().noneMatch(one -> one.owner().equals(peer)))
                .collect(Collectors.toCollection(ArrayDeque::new));
        int replicas = pin.get().bindings().size() + pin.get().unbound();
        for (int replica = 0; replica < replicas && !free.isEmpty(); replica++) {
            if (!homes.containsKey(replica)) {
                String peer = free.poll();
                boolean isCertain =
                        (replica >= uncertain && !hasUnusedCopy) || (kind == Kind.PER_REPLICA && running.test(peer));
                if (isCertain) {
                    homes.put(replica, new Home(replica, peer, 0, Start.NEW));
                }
            }
        }
        return carried.with(carried.state().with(List.copyOf(homes.values())));
    }

    /// The same for a directive with ordinals, each of which has one home.
    ///
    /// @param placement gives the nodes that one ordinal would be placed on now
    public static Directive assignOrdinals(
            Directive directive,
            Optional<Directive> before,
            StateView view,
            Function<Directive, List<String>> placement) {
        Directive carried = carried(directive, before);
        Map<Integer, Home> homes = new TreeMap<>();
        carried.state().homes().forEach(home -> homes.put(home.replica(), home));
        IntStream.range(0, carried.count()).forEach(ordinal -> {
            Optional<Directive> old =
                    before.filter(one -> ordinal < one.count()).map(one -> Ordinals.of(one, ordinal));
            assign(Ordinals.of(carried, ordinal), old, view, placement, _ -> false)
                    .state()
                    .homes()
                    .forEach(home -> homes.put(ordinal, renumbered(home, ordinal)));
        });
        return carried.with(carried.state().with(List.copyOf(homes.values())));
    }

    private static Home renumbered(Home home, int replica) {
        return new Home(replica, home.peer(), home.generation(), home.start());
    }

    /// A directive that says nothing of state keeps what the one before said.
    public static Directive carried(Directive directive, Optional<Directive> before) {
        State old = before.map(Directive::state).orElse(State.UNDECLARED);
        State declared = directive.state().kind() == Kind.UNDECLARED ? old : directive.state();
        Map<Integer, Home> homes = new TreeMap<>();
        Stream.concat(old.homes().stream(), directive.state().homes().stream())
                .forEach(home -> homes.merge(home.replica(), home, (a, b) -> b.generation() > a.generation() ? b : a));
        return directive.with(declared.with(List.copyOf(homes.values())));
    }

    /// The directive by which an operator has a replica continue on a node.
    ///
    /// @throws IllegalArgumentException if that is not possible
    public static Directive choose(Directive directive, StateView view, int replica, String peer, boolean empty) {
        if (directive.concernsAll() || (directive.state().kind() == Kind.NONE && !StateView.mayHavePaths(directive))) {
            throw new IllegalArgumentException(directive.key() + " has no data that pins a replica to a node.");
        }
        if (directive.spread().layout() == ReplicaLayout.ORDINALS) {
            boolean hasHome = directive.state().homes().stream().anyMatch(home -> home.replica() == replica);
            if (!hasHome && (replica < 0 || replica >= directive.count())) {
                throw new IllegalArgumentException(directive.key() + " has no such replica.");
            }
            Home home = choose(Ordinals.of(directive, replica), view, 0, peer, empty)
                    .state()
                    .homes()
                    .getFirst();
            var chosen = chosen(directive, renumbered(home, replica));
            return carried(directive.with(chosen), Optional.of(directive));
        }
        List<Binding> known = view.bindings(directive);
        boolean exists = (replica >= 0 && replica < Math.max(1, directive.count()))
                || known.stream().anyMatch(one -> one.replica() == replica);
        if (!exists) {
            throw new IllegalArgumentException(directive.key() + " has no such replica.");
        }
        if (known.stream()
                .anyMatch(one -> one.replica() != replica && one.owner().equals(peer))) {
            throw new IllegalArgumentException("That node has another replica of %s.".formatted(directive.key()));
        }
        long generation = known.stream().mapToLong(Binding::generation).max().orElse(0) + 1;
        var home = new Home(replica, peer, generation, empty ? Start.EMPTY : Start.EXISTING);
        return carried(directive.with(chosen(directive, home)), Optional.of(directive));
    }

    /// The choice declares the state that an earlier version did not, if the layout permits that.
    private static State chosen(Directive directive, Home home) {
        State state = directive.state();
        return state.kind() == Kind.NONE && !StateView.isStacked(directive)
                ? new State(Kind.PER_REPLICA, List.of(home), state.shared())
                : state.with(List.of(home));
    }
}
