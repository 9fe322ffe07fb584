package network.mycelium.component.director.instance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.state.Binding;
import network.mycelium.component.director.state.StateView;
import network.mycelium.component.director.state.StateView.Stored;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;

/// Finds the nodes that have the [SharedData] of each instance: where its other users are bound, or else where it was
/// left. Thread-safe.
final class SharedDataNodes {
    /// An instance that is bound to nodes, and one of the things that it mounts.
    private record User(Directive directive, SharedData data, List<Binding> bindings) {}

    private final StateView state;
    /// The names of the reachable nodes, by their peer IDs.
    private final Map<String, String> living = new HashMap<>();

    private final Map<String, Directive> directives = new HashMap<>();
    private final List<User> users = new ArrayList<>();
    private final Map<String, Map<SharedData, Set<String>>> found = new ConcurrentHashMap<>();

    /// @param instances with their ordinals expanded
    SharedDataNodes(Collection<Directive> instances, StateView state, Collection<LiveMember> living) {
        this.state = state;
        living.forEach(one -> this.living.put(one.peer(), one.member().name()));
        for (Directive one : instances) {
            directives.put(one.key(), one);
            if (one.state().kind() != Directive.State.Kind.NONE) {
                shared(one).forEach(data -> users.add(new User(one, data, bindings(one))));
            }
        }
    }

    private static List<SharedData> shared(Directive directive) {
        return directive.state().shared().orElse(List.of());
    }

    /// Also those of an instance that is scaled to 0.
    private List<Binding> bindings(Directive directive) {
        int replicas = directive.spread().layout() == ReplicaLayout.TOGETHER ? 1 : Math.max(1, directive.count());
        return state.bindings(directive).stream()
                .filter(one -> one.replica() < replicas)
                .toList();
    }

    private Map<SharedData, Set<String>> nodes(Directive directive) {
        return found.computeIfAbsent(directive.key(), _ -> {
            Map<SharedData, Set<String>> all = new LinkedHashMap<>();
            shared(directive)
                    .forEach(
                            data -> all.put(data, data.isPath() ? ofPath(directive, data) : ofVolume(directive, data)));
            all.values().removeIf(Set::isEmpty);
            return all;
        });
    }

    /// Whether any of its shared data is on some node already.
    boolean isTied(Directive directive) {
        return !nodes(directive).isEmpty();
    }

    /// Why the instance's shared data excludes a node; empty if it does not.
    String objection(Directive directive, String peer) {
        for (var entry : nodes(directive).entrySet()) {
            SharedData data = entry.getKey();
            Set<String> nodes = entry.getValue();
            if (!nodes.contains(peer) || (nodes.size() > 1 && !data.isPath())) {
                String names = nodes.stream().map(state::name).sorted().collect(Collectors.joining(" and "));
                if (nodes.size() > 1 && !data.isPath()) {
                    return "may not have the current shared data %s, of which %s have copies%s"
                            .formatted(data.name(), names, remedy(directive, data, peer));
                }
                return "does not have the shared data %s, which is on %s%s"
                        .formatted(
                                data.name(),
                                names,
                                living.keySet().containsAll(nodes) ? "" : remedy(directive, data, peer));
            }
        }
        return "";
    }

    /// The command by which the data continues on a node. A user that other data binds elsewhere has to be named.
    private String remedy(Directive directive, SharedData data, String peer) {
        String what = users.stream()
                .filter(_ -> data.isPath() || state.chosen(data.name()).isPresent())
                .filter(user -> data.overlaps(user.data.name()) && !isOwn(directive, user.directive.key()))
                .filter(user -> user.bindings.stream()
                        .anyMatch(one -> !living.containsKey(one.owner())
                                && nodes(directive).get(data).contains(one.owner())))
                .map(user -> user.directive.instance())
                .findFirst()
                .orElse(data.name());
        String command = "`volume choose %s %s`".formatted(what, living.getOrDefault(peer, peer));
        if (data.isPath()) {
            return " (copy the files, and run %s)".formatted(command);
        }
        boolean hasCopy = state.stored()
                .anyMatch(one -> one.peer().equals(peer) && one.copy().name().equals(data.name()));
        return (hasCopy ? " (%s continues with its copy)" : " (import the data and run %s, or add --empty)")
                .formatted(command);
    }

    private Set<String> ofVolume(Directive directive, SharedData data) {
        Set<String> owners = owners(directive, data, _ -> true);
        if (!owners.isEmpty()) {
            return owners;
        }
        Optional<Binding> chosen = state.chosen(data.name());
        if (chosen.isPresent()) {
            return Set.of(chosen.get().owner());
        }
        Set<String> holders = state.stored()
                .filter(one -> one.copy().name().equals(data.name()))
                .filter(one -> state.role(one.peer(), one.copy(), directive(one)) == Role.CURRENT)
                .map(Stored::peer)
                .collect(Collectors.toSet());
        return bindings(directive).stream()
                .map(Binding::owner)
                .filter(holders::contains)
                .findFirst()
                .map(Set::of)
                .orElse(holders);
    }

    private Set<String> ofPath(Directive directive, SharedData data) {
        List<Stored> used = state.stored()
                .filter(one -> data.overlaps(one.copy().name()) && isBound(one))
                .filter(one -> directive(one)
                        .filter(other -> areApart(directive, other))
                        .isEmpty())
                .toList();
        Set<String> own = used.stream()
                .filter(one -> isOwn(directive, one.copy().key()))
                .map(Stored::peer)
                .collect(Collectors.toSet());
        Set<String> nodes = owners(directive, data, user -> user.data.pins() && !areApart(directive, user.directive));
        if (nodes.isEmpty() && data.pins() && !own.isEmpty()) {
            return Set.of();
        }
        if (nodes.isEmpty()) {
            nodes = lastUsed(used);
        }
        if (nodes.isEmpty()) {
            state.chosenFor(data).forEach(nodes::add);
        }
        if (nodes.isEmpty() && data.pins()) {
            // A reader that other data pins cannot follow its writer.
            nodes = owners(directive, data, user -> !areApart(directive, user.directive));
        }
        if (!nodes.isEmpty() && directive.state().kind() != Directive.State.Kind.NONE) {
            // An earlier version, or an operator, may have let it write elsewhere.
            nodes.addAll(own);
            bindings(directive).stream()
                    .filter(one -> one.start() != Start.NEW && (one.generation() > 0 || !data.pins()))
                    .map(Binding::owner)
                    .forEach(nodes::add);
        }
        return nodes;
    }

    /// The nodes of the instance that began to use a path last.
    private static Set<String> lastUsed(List<Stored> used) {
        Optional<String> last = used.stream()
                .max(Comparator.<Stored, Instant>comparing(one -> one.copy().modified())
                        .thenComparing(one -> one.copy().key()))
                .map(one -> one.copy().key());
        return used.stream()
                .filter(one -> last.equals(Optional.of(one.copy().key())))
                .map(Stored::peer)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// The nodes of the other users. Of two that have not started yet, the one with the greater key follows the other.
    private Set<String> owners(Directive directive, SharedData data, Predicate<User> counts) {
        List<Binding> own = directive.state().kind() == Directive.State.Kind.NONE ? List.of() : bindings(directive);
        boolean hasStarted = own.stream().anyMatch(one -> one.start() != Start.NEW);
        return users.stream()
                .filter(user -> data.overlaps(user.data.name()) && !isOwn(directive, user.directive.key()))
                .filter(counts)
                .flatMap(user -> user.bindings.stream())
                .filter(one -> one.start() != Start.NEW
                        || own.isEmpty()
                        || (!hasStarted && one.key().compareTo(directive.key()) < 0))
                .map(Binding::owner)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Optional<Directive> directive(Stored stored) {
        return Optional.ofNullable(directives.get(stored.copy().key()));
    }

    /// False for what remains on a node after an operator chose another one.
    private boolean isBound(Stored stored) {
        List<Binding> all = directive(stored)
                .map(state::bindings)
                .orElseGet(() -> state.recorded(stored.copy().key()));
        return all.isEmpty() || all.stream().anyMatch(one -> one.owner().equals(stored.peer()));
    }

    /// Whether a key is that of the instance, or of another ordinal of the same signed directive.
    private static boolean isOwn(Directive directive, String key) {
        return directive.spread().layout() == ReplicaLayout.ONE_ORDINAL
                ? key.matches(Pattern.quote(Ordinals.signedKey(directive)) + "\\.\\d+")
                : key.equals(directive.key());
    }

    /// Whether two require different values of a label. Then each means the path of its own nodes.
    private static boolean areApart(Directive one, Directive other) {
        return one.selector().nodes().contradicts(other.selector().nodes());
    }
}
