package network.mycelium.component.director.instance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.director.state.Binding;
import network.mycelium.component.director.state.Ownership;
import network.mycelium.component.director.state.StateView;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.component.state.StateBinding.Start;

/// Tracks what has yet to leave a node in maintenance. Work has left when it has ended here and is healthy where it is
/// placed. What was not ready here need not become ready there. Not thread-safe.
public final class Drain {
    private final Ownership ownership;
    /// Keys of what was on this node during this maintenance, and is not healthy elsewhere yet.
    private final Set<String> leaving = new HashSet<>();
    /// Keys of what has served on this node during this maintenance.
    private final Set<String> served = new HashSet<>();

    public Drain(Ownership ownership) {
        this.ownership = ownership;
    }

    /// @param directives of components and instances
    /// @param here keys of the instances that this node has, or is still stopping
    /// @return empty if this node is not in maintenance, or has not heard the network
    public Optional<List<Remaining>> look(
            List<Directive> directives,
            Set<String> here,
            InstancePlacement placement,
            NetworkView network,
            StateView state) {
        LiveMember self = network.living().get(network.self());
        if (self == null || !self.maintained() || !network.settled()) {
            leaving.clear();
            served.clear();
            return Optional.empty();
        }
        List<Remaining> all = new ArrayList<>();
        for (Directive directive : directives) {
            String key = directive.key();
            if (self.mayServe(key)) {
                served.add(key);
            }
            // It may be waiting to start here, as for its fencing lease.
            boolean hasData = state.pin(directive)
                    .flatMap(pin -> pin.ownedBy(network.self()))
                    .filter(binding -> binding.start() == Start.EXISTING)
                    .isPresent();
            if (directive.count() <= 0 || !(hasData || here.contains(key) || self.runs(key) || leaving.contains(key))) {
                continue;
            }
            Optional<Remaining> remaining = directive.instance().isEmpty()
                    ? awaited(key, Placement.among(directive, network.living().values()), network)
                    : instance(directive, here.contains(key), placement, network, state);
            remaining.ifPresentOrElse(
                    one -> {
                        all.add(one);
                        leaving.add(key);
                    },
                    () -> leaving.remove(key));
        }
        return Optional.of(all);
    }

    private Optional<Remaining> instance(
            Directive directive, boolean isHere, InstancePlacement placement, NetworkView network, StateView state) {
        String key = directive.key();
        List<String> placed = placement.of(key);
        Optional<Binding> own = state.pin(directive).flatMap(pin -> pin.ownedBy(network.self()));
        if (own.isPresent()) {
            return Optional.of(pinned(directive, own.get(), placement, network));
        }
        if (placed.contains(network.self()) && placement.movesWithCopy(key)) {
            String progress = ownership.progress(directive);
            return Optional.of(new Remaining(
                    key, false, "moves when another node has a copy" + (progress.isEmpty() ? "" : ": ") + progress));
        }
        if (placed.contains(network.self())) {
            return Optional.of(new Remaining(key, true, "stays, because its data is on this node"));
        }
        if (placed.isEmpty() || (isHere && placement.lacksRoom(key))) {
            List<String> reasons = new Shortfall(directive, placement, network, state).reasons();
            return Optional.of(new Remaining(key, true, String.join("; ", reasons)));
        }
        return awaited(key, placed, network)
                .filter(_ -> served.contains(key))
                .or(() -> isHere ? Optional.of(new Remaining(key, false, "is stopping here")) : Optional.empty());
    }

    private Remaining pinned(Directive directive, Binding binding, InstancePlacement placement, NetworkView network) {
        String key = directive.key();
        if (binding.isMoving()) {
            String progress = ownership.progress(directive);
            return new Remaining(
                    key,
                    false,
                    "is moving to " + network.name().apply(binding.target()) + (progress.isEmpty() ? "" : ": ")
                            + progress);
        }
        if (!ownership.canMove(directive)) {
            return new Remaining(key, true, "stays, because its data is on this node");
        }
        return placement.destination(key).isPresent()
                ? new Remaining(key, false, "is about to move")
                : new Remaining(key, true, "stays, because no other node can take it");
    }

    /// What the nodes that take it over have yet to do.
    private static Optional<Remaining> awaited(String key, List<String> placed, NetworkView network) {
        if (placed.isEmpty()) {
            return Optional.of(new Remaining(key, true, "no other node can run it"));
        }
        return placed.stream()
                .map(network.living()::get)
                .filter(one -> one != null && !one.runs(key))
                .findFirst()
                .map(one -> {
                    Optional<Running> reported = one.state().running().stream()
                            .filter(running -> running.component().equals(key))
                            .findFirst();
                    String problem = reported.map(Running::problem).orElse("");
                    return new Remaining(
                            key,
                            false,
                            "is not ready yet on " + one.member().name() + (problem.isEmpty() ? "" : ": " + problem));
                });
    }
}
