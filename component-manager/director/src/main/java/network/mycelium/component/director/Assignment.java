package network.mycelium.component.director;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.director.statement.Versions;

/// What should be so with a component on this node.
///
/// @param versions which, as in a [Directive]
/// @param priority which of two gives way when a node cannot run both: the lower
/// @param holder for whom, as people read it
/// @param number of the directive; 0 if it is for a role
/// @param settings what it is set to; empty to leave that as it is
/// @param once whether at most one of it runs in the network
/// @param order of an update
record Assignment(
        String component,
        String versions,
        Mode mode,
        int priority,
        String holder,
        long number,
        Optional<Map<String, String>> settings,
        Once once,
        UpdateOrder order) {
    enum Mode {
        /// It runs.
        RUN,
        /// It runs in these versions for as long as somebody here needs it.
        ON_DEMAND,
        /// A loaded version keeps running, and none is loaded.
        KEEP
    }

    static Assignment by(Directive directive, Mode mode) {
        return new Assignment(
                directive.component(),
                directive.versions(),
                mode,
                directive.priority(),
                "network directive " + directive.sequence(),
                directive.sequence(),
                mode == Mode.KEEP ? Optional.empty() : Optional.of(directive.settings()),
                directive.once(),
                directive.lifecycle().order());
    }

    /// The same, with settings as they are.
    Assignment withSettingsKept() {
        return new Assignment(component, versions, mode, priority, holder, number, Optional.empty(), once, order);
    }

    static Assignment byRole(Versions.Spec spec, String role) {
        return new Assignment(
                spec.component(),
                spec.versions().text(),
                Mode.RUN,
                0,
                "network role " + role,
                0,
                Optional.of(Map.of()),
                Once.NO,
                UpdateOrder.AUTOMATIC);
    }

    static Assignment kept(String component) {
        return new Assignment(
                component, "", Mode.KEEP, 0, "network", 0, Optional.empty(), Once.NO, UpdateOrder.AUTOMATIC);
    }

    /// The same with what instances need here: their components, which run for as long as one of them is here.
    ///
    /// @param components what is directed of components as a whole: it says in which versions
    /// @param begun directives of the instances that are here, the more important first
    /// @param kept components of instances that stay as they are until the network is heard
    static List<Assignment> withInstances(
            List<Assignment> wanted, List<Directive> components, List<Directive> begun, Collection<String> kept) {
        List<Assignment> all = new ArrayList<>(wanted);
        Set<String> running = new HashSet<>();
        wanted.stream().filter(one -> one.mode() == Mode.RUN).forEach(one -> running.add(one.component()));
        for (Directive instance : begun) {
            if (running.add(instance.component())) {
                Optional<Directive> whole = components.stream()
                        .filter(one -> one.component().equals(instance.component()))
                        .findFirst();
                all.removeIf(one -> one.component().equals(instance.component()));
                all.add(new Assignment(
                        instance.component(),
                        whole.map(Directive::versions).orElse(instance.versions()),
                        Mode.RUN,
                        instance.priority(),
                        "network instances",
                        0,
                        Optional.of(whole.map(Directive::settings).orElse(Map.of())),
                        Once.NO,
                        whole.map(one -> one.lifecycle().order()).orElse(UpdateOrder.AUTOMATIC)));
            }
        }
        Set<String> spokenOf = new HashSet<>();
        all.forEach(one -> spokenOf.add(one.component()));
        kept.stream().filter(spokenOf::add).map(Assignment::kept).forEach(all::add);
        return all;
    }

    /// The directives whose own versions are wanted here, and not those that a rollout begins with.
    static List<Directive> followed(List<Assignment> wanted, List<Directive> directives) {
        return directives.stream()
                .filter(directive -> versions(wanted, directive.component()).equals(Optional.of(directive.versions()))
                        && wanted.stream().anyMatch(one -> one.component().equals(directive.component())))
                .toList();
    }

    /// The versions that are wanted of a component, or "" for any. Empty while it must stay as it is.
    static Optional<String> versions(List<Assignment> wanted, String component) {
        Optional<Assignment> own =
                wanted.stream().filter(one -> one.component().equals(component)).findFirst();
        return own.isEmpty()
                ? Optional.of("")
                : own.filter(one -> one.mode() != Mode.KEEP).map(Assignment::versions);
    }

    /// What the component manager is asked for.
    String spec() {
        return versions.isEmpty() ? component : component + "@" + versions;
    }
}
