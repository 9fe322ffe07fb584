package network.mycelium.component.director.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateHolder;

/// Decides what this node's inventory lists. Not thread-safe.
final class OwnInventory {
    /// Every node fetches each version, so sizes and times alone are published seldom.
    private static final long GROWTH_MILLIS = 30_000;
    private static final long REFRESH_MILLIS = 3_600_000;

    private final StateLedger ledger;
    private long writtenMillis;

    OwnInventory(StateLedger ledger) {
        this.ledger = ledger;
    }

    /// Stores one new version of a binding.
    void write(Binding next, String name, Collection<StateHolder> holders) throws IOException {
        List<Binding> bindings = new ArrayList<>(ledger.own().bindings());
        bindings.removeIf(one -> one.key().equals(next.key()) && one.replica() == next.replica());
        bindings.add(next);
        ledger.writeOwn(name, bindings, copies(holders));
    }

    /// Lists what the holders report now, and drops the bindings that no longer concern this node.
    void update(NetworkView network, Map<String, Directive> directives, Collection<StateHolder> holders)
            throws IOException {
        Inventory own = ledger.own();
        Map<String, List<StateCopy>> copies = copies(holders);
        List<Binding> bindings = network.settled() ? bindings(directives, copies) : own.bindings();
        long age = network.nowMillis() - writtenMillis;
        boolean isDue = !Set.copyOf(bindings).equals(Set.copyOf(own.bindings()))
                || !outline(copies, false).equals(outline(own.copies(), false))
                || (age >= GROWTH_MILLIS && !outline(copies, true).equals(outline(own.copies(), true)))
                || (age >= REFRESH_MILLIS && !copies.equals(own.copies()));
        if (isDue) {
            ledger.writeOwn(network.name().apply(ledger.self()), bindings, copies);
            writtenMillis = network.nowMillis();
        }
    }

    /// @param sizes whether to include each size, to its four highest bits
    private static Set<List<Object>> outline(Map<String, List<StateCopy>> copies, boolean sizes) {
        return copies.values().stream()
                .flatMap(List::stream)
                .map(one -> List.<Object>of(
                        one.key(),
                        one.kind(),
                        one.name(),
                        one.capacity(),
                        one.use(),
                        sizes ? one.bytes() & -Math.max(1, Long.highestOneBit(one.bytes()) >> 3) : 0L))
                .collect(Collectors.toSet());
    }

    Map<String, List<StateCopy>> copies(Collection<StateHolder> holders) {
        Map<String, List<StateCopy>> reported = new TreeMap<>();
        holders.forEach(holder -> reported.computeIfAbsent(holder.getClass().getName(), name -> new ArrayList<>())
                .addAll(holder.copies()));
        Set<List<String>> names = reported.values().stream()
                .flatMap(List::stream)
                .map(one -> List.of(one.kind(), one.name()))
                .collect(Collectors.toSet());
        ledger.own()
                .copies()
                .forEach((holder, listed) -> reported.putIfAbsent(
                        holder,
                        listed.stream()
                                .filter(one -> !names.contains(List.of(one.kind(), one.name())))
                                .toList()));
        reported.values().removeIf(List::isEmpty);
        return reported;
    }

    private List<Binding> bindings(Map<String, Directive> directives, Map<String, List<StateCopy>> copies) {
        StateView view = ledger.view();
        Set<String> stored = copies.values().stream()
                .flatMap(List::stream)
                .filter(one -> one.use() == StateCopy.Use.PRIMARY)
                .map(StateCopy::key)
                .collect(Collectors.toSet());
        List<Binding> before = ledger.own().bindings();
        Set<String> keys = new TreeSet<>(directives.keySet());
        before.forEach(one -> keys.add(one.key()));
        List<Binding> kept = new ArrayList<>();
        for (String key : keys) {
            Directive directive = directives.get(key);
            for (Binding binding : directive == null ? view.recorded(key) : view.bindings(directive)) {
                boolean isListed = before.stream().anyMatch(one -> isSameReplica(one, binding));
                boolean isNeeded = binding.involves(ledger.self()) && directive != null;
                if (isNeeded
                        || (isListed && DataBindings.isOfData(key) && DataBindings.isNeeded(binding, view))
                        || (stored.contains(key) && (isListed || binding.involves(ledger.self())))
                        || (isListed && isStillNeeded(binding, directive != null, view))) {
                    kept.add(binding);
                }
            }
        }
        return kept;
    }

    /// Whether dropping it would let an older version take effect.
    private boolean isStillNeeded(Binding binding, boolean isDirected, StateView view) {
        Inventory owners = view.inventories().get(binding.owner());
        if (isDirected) {
            return owners == null || !owners.bindings().contains(binding);
        }
        return view.inventories().values().stream()
                .flatMap(inventory -> inventory.bindings().stream())
                .anyMatch(one -> isSameReplica(one, binding) && Binding.RANK.compare(one, binding) < 0);
    }

    private static boolean isSameReplica(Binding one, Binding other) {
        return one.key().equals(other.key()) && one.replica() == other.replica();
    }
}
