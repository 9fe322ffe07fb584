package network.mycelium.component.director;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Ignored;
import network.mycelium.component.director.instance.DirectedInstances;
import network.mycelium.component.director.instance.LocalInstances;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.director.statement.DirectiveCodec;
import network.mycelium.component.director.statement.InstanceCodec;

/// Works out what should run on this node, from what is directed and who is there. A directive that cannot be
/// worked out is left aside, with why, and what runs of it stays; it keeps nothing from the others. One
/// thread at a time.
final class Scheduler {
    /// @param wanted what should be so here, the most important first
    /// @param elsewhere components that the network speaks of and that should not run here
    /// @param courses why rollouts do not proceed here, by component
    /// @param ignored directives that could not be worked out
    /// @param fenced components that run under a fence, with whether this node should have that
    record Outcome(
            List<Assignment> wanted,
            Set<String> elsewhere,
            Map<String, String> courses,
            List<Ignored> ignored,
            Map<String, Boolean> fenced) {
        static final Outcome NONE = new Outcome(List.of(), Set.of(), Map.of(), List.of(), Map.of());

        /// Components that run under a fence as a whole.
        Set<String> fencedComponents() {
            return fenced.keySet().stream()
                    .filter(key -> !DirectedInstances.isInstance(key))
                    .collect(Collectors.toSet());
        }

        /// The same with what this node does for instances.
        ///
        /// @param components what is directed of components as a whole
        /// @param busy components some instance of which has not ended here
        Outcome with(LocalInstances.Part part, List<Directive> components, Set<String> busy) {
            Map<String, String> allCourses = new HashMap<>(courses);
            allCourses.putAll(part.courses());
            Map<String, Boolean> allFenced = new TreeMap<>(fenced);
            allFenced.putAll(part.fenced());
            Set<String> needed = new TreeSet<>(busy);
            part.terms()
                    .forEach(one ->
                            needed.add(InstanceCodec.Key.parse(one.component()).component()));
            Set<String> stillElsewhere = new TreeSet<>(elsewhere);
            stillElsewhere.removeAll(needed);
            return new Outcome(
                    Assignment.withInstances(wanted, components, part.begun(), needed),
                    stillElsewhere,
                    allCourses,
                    ignored,
                    allFenced);
        }
    }

    private final Rollouts rollouts;

    Scheduler(Rollouts rollouts) {
        this.rollouts = rollouts;
    }

    /// @param hasHeard whether this node has reached a member since it booted, or waited long enough. Until then
    ///     it keeps what it ran before, and starts nothing else
    /// @param held components whose fence this node has
    Outcome decide(
            DesiredState.Directives desired, LocalRoles roles, NetworkView view, boolean hasHeard, Set<String> held) {
        rollouts.follow(desired.given());
        List<Assignment> wanted = new ArrayList<>();
        Map<String, String> courses = new HashMap<>();
        List<Ignored> ignored = new ArrayList<>();
        Map<String, Boolean> fenced = new TreeMap<>();
        for (Directive directive : desired.given()) {
            try {
                if (directive.once() == Directive.Once.FENCED) {
                    boolean isHeld = held.contains(directive.component());
                    boolean isHere = isFencedHere(directive, view, hasHeard, isHeld);
                    fenced.put(directive.component(), isHere);
                    if (isHere && isHeld) {
                        wanted.add(Assignment.by(directive, Assignment.Mode.RUN));
                    }
                } else {
                    wanted(directive, view, hasHeard, courses).ifPresent(wanted::add);
                }
            } catch (RuntimeException e) {
                ignored.add(new Ignored(
                        DirectiveCodec.KIND,
                        directive.component(),
                        directive.signers(),
                        "this node cannot compute its placement: " + e));
                wanted.add(Assignment.kept(directive.component()));
            }
        }
        DesiredState.unreadable(desired).forEach(component -> wanted.add(Assignment.kept(component)));
        Set<String> spokenOf = new HashSet<>(DesiredState.unreadable(desired));
        desired.given().forEach(directive -> spokenOf.add(directive.component()));
        roles.wanted(spokenOf).stream()
                .map(one -> hasHeard ? one : Assignment.kept(one.component()))
                .forEach(wanted::add);
        wanted.sort(Comparator.comparingInt(Assignment::priority).reversed());
        return new Outcome(wanted, elsewhere(desired, wanted, view), courses, ignored, fenced);
    }

    private Optional<Assignment> wanted(
            Directive directive, NetworkView view, boolean hasHeard, Map<String, String> courses) {
        List<String> placed = Placement.among(directive, view.living().values());
        Optional<Assignment> kept = Optional.of(Assignment.by(directive, Assignment.Mode.KEEP));
        if (!placed.contains(view.self())) {
            rollouts.watch(directive, new HashSet<>(placed), view);
            return !view.settled() || !isReplaced(directive, placed, view) ? kept : Optional.empty();
        }
        Rollouts.Decision decision = rollouts.now(directive, new HashSet<>(placed), view);
        if (!decision.course().isEmpty()) {
            courses.put(directive.component(), decision.course());
        }
        boolean mayBegin = hasHeard && (view.settled() || (directive.concernsAll() && !decision.isProvisional()));
        if (directive.count() == Directive.ON_DEMAND) {
            return mayBegin ? Optional.of(Assignment.by(directive, Assignment.Mode.ON_DEMAND)) : Optional.empty();
        }
        Assignment now = Assignment.by(decision.directive(), mayBegin ? Assignment.Mode.RUN : Assignment.Mode.KEEP);
        // What goes back to the versions before, or waits for its turn, is not set to what others are meant to have.
        boolean isTurn = decision.directive().versions().equals(directive.versions());
        return Optional.of(isTurn ? now : now.withSettingsKept());
    }

    /// The holder keeps the fence for as long as it may run the component, so a new member does not move a
    /// singleton.
    private static boolean isFencedHere(Directive directive, NetworkView view, boolean hasHeard, boolean isHeld) {
        if (isHeld) {
            LiveMember self = view.living().get(view.self());
            return directive.count() > 0 && (self == null || Placement.mayRun(directive, self));
        }
        return hasHeard
                && view.settled()
                && Placement.among(directive, view.living().values()).contains(view.self());
    }

    /// Whether it runs wherever it should, so that it may end here. What runs on demand is replaced by nobody.
    private static boolean isReplaced(Directive directive, List<String> placed, NetworkView view) {
        return directive.count() == Directive.ON_DEMAND
                || placed.stream().allMatch(peer -> view.living().get(peer).runs(directive.component()));
    }

    private static Set<String> elsewhere(DesiredState.Directives desired, List<Assignment> wanted, NetworkView view) {
        Set<String> elsewhere = new TreeSet<>();
        if (view.settled()) {
            elsewhere.addAll(desired.withdrawn());
            desired.given().forEach(directive -> elsewhere.add(directive.component()));
            wanted.forEach(one -> elsewhere.remove(one.component()));
        }
        return elsewhere;
    }
}
