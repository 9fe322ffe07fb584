package network.mycelium.component.director.state;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.State.Kind;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;

/// All inventories merged: where the data of each instance is. Immutable.
public final class StateView {
    public static final StateView EMPTY = new StateView(List.of(), UnaryOperator.identity());

    private final Map<String, Map<Integer, Binding>> bindings = new HashMap<>();
    private final Map<String, Map<String, Instant>> copies = new HashMap<>();
    private final Map<String, Map<String, Integer>> inSync = new HashMap<>();
    private final Map<String, Inventory> inventories = new TreeMap<>();
    /// The nodes that list a host path for an instance, by its key.
    private final Map<String, Set<String>> withPaths = new HashMap<>();
    private final UnaryOperator<String> newest;

    /// @param newest gives the present peer id of a node that may have changed its key
    StateView(Collection<Inventory> all, UnaryOperator<String> newest) {
        this.newest = newest;
        for (Inventory one : all) {
            inventories.merge(newest.apply(one.peer()), one, (a, b) -> a.version() >= b.version() ? a : b);
            one.bindings()
                    .forEach(binding -> bindings.computeIfAbsent(binding.key(), key -> new TreeMap<>())
                            .merge(binding.replica(), binding.renamed(newest), Binding::later));
        }
        inventories.forEach((peer, inventory) -> inventory
                .allCopies()
                .filter(copy -> copy.use() == StateCopy.Use.PRIMARY)
                .forEach(copy -> copies.computeIfAbsent(copy.key(), key -> new TreeMap<>())
                        .merge(peer, copy.modified(), (a, b) -> a.isAfter(b) ? a : b)));
        inventories.forEach((peer, inventory) -> inventory
                .allCopies()
                .filter(copy -> copy.use() == StateCopy.Use.IN_SYNC)
                .forEach(copy -> inSync.computeIfAbsent(copy.key(), key -> new TreeMap<>())
                        .merge(peer, 1, Integer::sum)));
        stored().filter(one -> one.copy().use() == StateCopy.Use.PRIMARY
                        && one.copy().name().startsWith("/"))
                .forEach(one -> withPaths
                        .computeIfAbsent(one.copy().key(), _ -> new HashSet<>())
                        .add(one.peer()));
    }

    /// A copy, and the peer id of its node.
    public record Stored(String peer, StateCopy copy) {}

    /// The copies on all nodes.
    public Stream<Stored> stored() {
        return inventories.entrySet().stream()
                .flatMap(one -> one.getValue().allCopies().map(copy -> new Stored(one.getKey(), copy)));
    }

    /// Whether a directive without state may still write to host paths, which only its nodes can tell.
    static boolean mayHavePaths(Directive directive) {
        return directive.state().kind() == Kind.NONE
                && directive.state().shared().isEmpty();
    }

    /// Whether it has several nodes with several replicas each. Such a directive cannot declare state.
    static boolean isStacked(Directive directive) {
        return directive.spread().layout() == ReplicaLayout.SPREAD
                && directive.spread().perNode() > 1;
    }

    private boolean isPinnedByPaths(Directive directive) {
        return mayHavePaths(directive) && withPaths.containsKey(directive.key());
    }

    /// How many in-sync copies of an instance's replicated data each node has, by peer ID.
    public Map<String, Integer> inSync(String key) {
        return Collections.unmodifiableMap(inSync.getOrDefault(key, Map.of()));
    }

    /// The bindings that inventories record, ordered by replica.
    public List<Binding> recorded(String key) {
        return List.copyOf(bindings.getOrDefault(key, Map.of()).values());
    }

    /// Where an operator said that shared data is, or where its users have had it since.
    public Optional<Binding> chosen(String name) {
        return recorded(name).stream().findFirst();
    }

    /// The nodes that were chosen for a path, or for one above or below it.
    public Stream<String> chosenFor(SharedData path) {
        return bindings.keySet().stream()
                .filter(path::overlaps)
                .flatMap(name -> chosen(name).stream())
                .map(Binding::owner);
    }

    /// The bindings in effect, also of replicas that were scaled down, ordered by replica.
    public List<Binding> bindings(Directive directive) {
        List<Binding> all = merged(directive);
        if (!isPinnedByPaths(directive)) {
            return all;
        }
        // The others remain from a volume that the instance once had.
        return all.stream()
                .filter(one -> one.start() != Start.EXISTING
                        || withPaths.get(directive.key()).contains(one.owner())
                        || (isStacked(directive) && one.generation() > 0))
                .toList();
    }

    /// The generation that a new binding of a replica needs to take effect.
    long generation(Directive directive, int replica) {
        return merged(directive).stream()
                .filter(one -> one.replica() == replica)
                .mapToLong(Binding::generation)
                .findFirst()
                .orElse(0);
    }

    private List<Binding> merged(Directive directive) {
        Map<Integer, Binding> all = new TreeMap<>(bindings.getOrDefault(directive.key(), Map.of()));
        directive
                .state()
                .homes()
                .forEach(home -> all.merge(
                        home.replica(), Binding.of(directive.key(), home).renamed(newest), Binding::later));
        if (directive.state().homes().isEmpty()) {
            all.computeIfPresent(0, (_, left) -> withSharedVolumes(directive, left));
        }
        return List.copyOf(all.values());
    }

    /// A lost node never drops its bindings. An instance that is directed again, and has no data but shared volumes,
    /// follows these instead.
    private Binding withSharedVolumes(Directive directive, Binding left) {
        List<String> volumes = DataBindings.volumes(directive);
        return volumes.stream()
                .flatMap(name -> chosen(name).stream())
                .findFirst()
                .filter(chosen -> !chosen.owner().equals(left.owner()))
                .filter(_ -> stored().map(Stored::copy)
                        .filter(copy -> copy.key().equals(directive.key()) && copy.use() == StateCopy.Use.PRIMARY)
                        .allMatch(copy -> volumes.contains(copy.name())))
                .map(chosen -> DataBindings.next(this, directive.key(), 0, chosen.owner(), Start.NEW))
                .orElse(left);
    }

    /// Empty if the instance may run anywhere. One that runs on all nodes has no replica that could move.
    public Optional<Pin> pin(Directive directive) {
        Kind kind = directive.state().kind();
        ReplicaLayout layout = directive.spread().layout();
        if ((kind == Kind.NONE && !isPinnedByPaths(directive))
                || directive.instance().isEmpty()
                || directive.concernsAll()
                || layout == ReplicaLayout.ORDINALS) {
            return Optional.empty();
        }
        List<Binding> all = bindings(directive);
        Map<String, Instant> held = copies.getOrDefault(directive.key(), Map.of());
        if (kind == Kind.UNDECLARED && all.isEmpty() && held.isEmpty()) {
            return Optional.empty();
        }
        boolean replicated =
                kind == Kind.UNDECLARED ? all.stream().anyMatch(Binding::replicated) : kind == Kind.REPLICATED;
        int replicas =
                replicated || layout == ReplicaLayout.TOGETHER ? Math.min(1, directive.count()) : directive.count();
        List<Binding> wanted =
                all.stream().filter(one -> one.replica() < replicas).toList();
        return Optional.of(new Pin(wanted, replicas - wanted.size(), replicated, held));
    }

    /// The peer ids of the nodes that have a usable copy under this key.
    public Set<String> holders(String key) {
        return Collections.unmodifiableSet(copies.getOrDefault(key, Map.of()).keySet());
    }

    /// The directive as it is carried out. During a move two nodes have the instance, so the component fences it.
    public Directive effective(Directive directive) {
        if (directive.once() != Directive.Once.FENCED
                || pin(directive).stream()
                        .flatMap(pin -> pin.bindings().stream())
                        .noneMatch(Binding::isMoving)) {
            return directive;
        }
        return directive.toBuilder().once(Directive.Once.NO).build();
    }

    /// By the present peer ids of their nodes.
    Map<String, Inventory> inventories() {
        return Collections.unmodifiableMap(inventories);
    }

    /// The name that a node last gave, or its peer id.
    public String name(String peer) {
        Inventory inventory = inventories.get(peer);
        return inventory == null || inventory.name().isEmpty() ? peer : inventory.name();
    }

    private List<Binding> undirected(StateCopy copy) {
        return chosen(copy.name())
                .filter(_ -> !copy.name().startsWith("/"))
                .map(List::of)
                .orElseGet(() -> recorded(copy.key()));
    }

    /// @param directive of the copy's instance, if there is one
    public Role role(String peer, StateCopy copy, Optional<Directive> directive) {
        if (copy.use() != StateCopy.Use.PRIMARY) {
            return switch (copy.use()) {
                case CACHE -> Role.CACHE;
                case IN_SYNC -> Role.STANDBY;
                case OUT_OF_SYNC -> Role.STALE;
                default -> Role.RETAINED;
            };
        }
        List<Binding> all = directive.map(this::bindings).orElseGet(() -> undirected(copy));
        if (all.isEmpty()
                || directive.filter(Directive::concernsAll).isPresent()
                || all.stream().anyMatch(one -> one.owner().equals(peer))) {
            return Role.CURRENT;
        }
        return all.stream().anyMatch(one -> one.standbys().contains(peer)) ? Role.STANDBY : Role.STALE;
    }
}
