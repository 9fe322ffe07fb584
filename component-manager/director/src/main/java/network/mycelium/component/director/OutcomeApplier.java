package network.mycelium.component.director;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import network.mycelium.component.ComponentException;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.director.instance.DirectedInstances;

/// Applies what the [Scheduler] decided to this node's components and their settings. Not thread-safe.
record OutcomeApplier(Reconciler reconciler, DirectedInstances components) {
    private static final Logger LOG = System.getLogger(OutcomeApplier.class.getName());

    /// Settings come before what needs them, and go after it.
    ///
    /// @param instances the settings of the instances that this node has
    /// @param maintained whether the node is in maintenance, so that nothing is loaded or updated
    void apply(Scheduler.Outcome outcome, List<Terms> instances, boolean maintained) {
        List<Assignment> wanted = outcome.wanted();
        if (maintained) {
            reconciler.keep(wanted, outcome.elsewhere());
            hold(outcome, components.heldOfComponents(), instances);
        } else {
            hold(outcome, AssignedTerms.during(wanted, components.heldOfComponents()), instances);
            reconciler.reconcile(wanted, outcome.elsewhere());
            hold(outcome, AssignedTerms.of(wanted, components.heldOfComponents()), instances);
        }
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
