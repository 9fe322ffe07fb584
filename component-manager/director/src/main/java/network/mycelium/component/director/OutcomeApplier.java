package network.mycelium.component.director;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.component.ComponentException;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.director.instance.DirectedInstances;

/// Applies what the [Scheduler] decided to this node's components and their settings. Not thread-safe.
final class OutcomeApplier {
    private static final Logger LOG = System.getLogger(OutcomeApplier.class.getName());

    private final ComponentLoader loader;
    private final DirectedInstances components;
    /// The singletons that were wanted here since the loader last reached its goal.
    private final Set<String> singletons = new HashSet<>();

    OutcomeApplier(ComponentLoader loader, DirectedInstances components) {
        this.loader = loader;
        this.components = components;
    }

    /// Settings come before what needs them, and go after it.
    ///
    /// @param instances the settings of the instances that this node has
    /// @param maintained whether the node is in maintenance, so that nothing is loaded or updated
    /// @param settled whether the node has heard the network
    void apply(Scheduler.Outcome outcome, List<Terms> instances, boolean maintained, boolean settled) {
        List<Assignment> wanted = outcome.wanted();
        var goal = new ComponentLoader.Goal(wanted, outcome.elsewhere(), maintained, settled);
        List<Terms> held = components.heldOfComponents();
        boolean reached = loader.hasReached(goal);
        if (reached) {
            singletons.clear();
        }
        wanted.stream()
                .filter(one -> one.once() == Directive.Once.FENCED)
                .forEach(one -> singletons.add(one.component()));
        if (maintained) {
            hold(outcome, held, instances);
        } else if (reached) {
            hold(outcome, AssignedTerms.of(wanted, held), instances);
        } else {
            hold(outcome, AssignedTerms.during(wanted, held), instances);
        }
        loader.request(goal);
    }

    /// What may run under a fence only, with whether this node should run it. A singleton that is no longer directed
    /// stays halted until it is unloaded, which can wait for a slow load.
    Map<String, Boolean> fenced(Scheduler.Outcome outcome) {
        Map<String, Boolean> all = new TreeMap<>(outcome.fenced());
        singletons.stream()
                .filter(name -> outcome.wanted().stream()
                        .noneMatch(one -> one.component().equals(name)))
                .forEach(name -> all.putIfAbsent(name, false));
        return all;
    }

    private void hold(Scheduler.Outcome outcome, List<Terms> terms, List<Terms> instances) {
        try {
            components.hold(AssignedTerms.withFenced(outcome.fencedComponents(), terms), instances);
        } catch (ComponentException e) {
            LOG.log(Level.WARNING, "the directed settings were not applied, which is retried: " + e.getMessage(), e);
        }
    }

    /// Removes all directed settings.
    void forget() {
        components.follow(List.of());
        hold(Scheduler.Outcome.NONE, List.of(), List.of());
        components.halted().keySet().forEach(components::allow);
    }
}
