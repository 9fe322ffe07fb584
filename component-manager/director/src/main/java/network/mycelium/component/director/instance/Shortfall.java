package network.mycelium.component.director.instance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.state.Binding;
import network.mycelium.component.director.state.Pin;
import network.mycelium.component.director.state.StateView;

/// Explains why an instance does not have the places that its directive asks for.
public final class Shortfall {
    private static final int NAMED = 5;

    private final Directive directive;
    private final InstancePlacement placement;
    private final NetworkView network;
    private final StateView state;

    public Shortfall(Directive directive, InstancePlacement placement, NetworkView network, StateView state) {
        this.directive = directive;
        this.placement = placement;
        this.network = network;
        this.state = state;
    }

    public List<String> reasons() {
        if (directive.spread().layout() != ReplicaLayout.ORDINALS) {
            return ofInstance();
        }
        // Ordinals without a node mostly lack it for the same reason.
        Map<String, List<String>> ordinals = new LinkedHashMap<>();
        for (int ordinal = 0; ordinal < directive.count(); ordinal++) {
            for (String reason : new Shortfall(Ordinals.of(directive, ordinal), placement, network, state).reasons()) {
                ordinals.computeIfAbsent(reason, _ -> new ArrayList<>()).add(Integer.toString(ordinal));
            }
        }
        return ordinals.entrySet().stream()
                .map(one -> (one.getValue().size() == 1 ? "replica %s %s" : "each of the replicas %s %s")
                        .formatted(String.join(", ", one.getValue()), one.getKey()))
                .toList();
    }

    private List<String> ofInstance() {
        List<String> placed = placement.of(directive.key());
        Optional<Pin> pin = state.pin(directive);
        List<String> reasons = new ArrayList<>();
        int missing = directive.count()
                - placement.replicas(directive.key()).values().stream()
                        .mapToInt(Integer::intValue)
                        .sum();
        ReplicaLayout layout = directive.spread().layout();
        for (Binding binding : pin.map(Pin::bindings).orElse(List.of())) {
            if (!placed.contains(binding.owner())) {
                reasons.add(waiting(binding, pin.get()));
                missing -= pin.get().replicated() || layout == ReplicaLayout.TOGETHER ? directive.count() : 1;
            } else if (!binding.isMoving()
                    && network.living().containsKey(binding.owner())
                    && !network.living().get(binding.owner()).isSelected(directive)) {
                reasons.add("stays with its data on %s, which its placement excludes".formatted(name(binding.owner())));
            }
        }
        if (missing > 0 && layout == ReplicaLayout.ONE_ORDINAL) {
            reasons.add("has no node: " + others(placed));
        } else if (missing > 0) {
            reasons.add("%d of %d replicas have no node: %s".formatted(missing, directive.count(), others(placed)));
        }
        return reasons;
    }

    private String waiting(Binding binding, Pin pin) {
        String owner = binding.owner();
        String why;
        if (network.newest().apply(owner).isEmpty()) {
            why = "is no longer a member";
        } else if (!network.living().containsKey(owner)) {
            why = "is unreachable";
        } else {
            why = "cannot run it: " + placement.why(directive.key(), owner);
        }
        return "%swaits for %s, which has its data and %s"
                .formatted(
                        pin.bindings().size() > 1 ? "replica %d ".formatted(binding.replica() + 1) : "",
                        name(owner),
                        why);
    }

    private String name(String peer) {
        return network.newest().apply(peer).isPresent() ? network.name().apply(peer) : state.name(peer);
    }

    private String others(List<String> placed) {
        List<String> reasons = network.living().values().stream()
                .filter(one ->
                        !placed.contains(one.peer()) || directive.spread().perNode() > 1)
                .sorted(Comparator.comparing(one -> one.member().name()))
                .map(one -> one.member().name() + " "
                        + (placed.contains(one.peer())
                                ? placement.whyNoMore(directive.key(), one.peer())
                                : Explanation.why(directive, one, placement)))
                .toList();
        if (reasons.isEmpty()) {
            return "each node runs at most one, and %d of %d nodes are reachable"
                    .formatted(network.living().size(), network.members());
        }
        String named = String.join("; ", reasons.subList(0, Math.min(NAMED, reasons.size())));
        return reasons.size() > NAMED ? "%s; and %d more nodes".formatted(named, reasons.size() - NAMED) : named;
    }
}
