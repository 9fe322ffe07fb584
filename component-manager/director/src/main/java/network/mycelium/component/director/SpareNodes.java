package network.mycelium.component.director;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.component.Directive;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.identity.Rendezvous;

/// Runs a component that has instances on three nodes at least, also where no instance is placed. There it stores what
/// the instances need to start again elsewhere, such as images. A directive for the component as a whole replaces this.
///
/// An instance with the setting `loadOnSelectedNodes` also gets the component on every node that it selects.
final class SpareNodes {
    private static final int NODES = 3;

    private SpareNodes() {}

    /// The outcome with the components for which this node is one of the three.
    static Scheduler.Outcome add(Scheduler.Outcome outcome, DesiredState.Directives all, NetworkView view) {
        Map<String, Directive> components = new HashMap<>();
        all.ofInstances().forEach(one -> components.putIfAbsent(one.component(), one));
        all.ofComponents().given().forEach(one -> components.remove(one.component()));
        List<Directive> here = components.values().stream()
                .filter(one -> view.settled()
                        && (chosen(one.component(), view.living().values()).contains(view.self())
                                || isRequested(one.component(), all.ofInstances(), view)))
                .toList();
        Set<String> elsewhere = new TreeSet<>(outcome.elsewhere());
        here.forEach(one -> elsewhere.remove(one.component()));
        return new Scheduler.Outcome(
                Assignment.withInstances(
                        outcome.wanted(), List.of(), here, view.settled() ? Set.of() : components.keySet()),
                elsewhere,
                outcome.courses(),
                outcome.ignored(),
                outcome.fenced());
    }

    private static boolean isRequested(String component, List<Directive> instances, NetworkView view) {
        LiveMember self = view.living().get(view.self());
        return self != null
                && instances.stream()
                        .filter(one -> one.component().equals(component) && self.isSelected(one))
                        .flatMap(one -> one.settings().entrySet().stream())
                        .anyMatch(setting -> setting.getKey().endsWith("/loadOnSelectedNodes")
                                && setting.getValue().equals("true"));
    }

    /// Members that run the component come first, so a new member displaces none that has data.
    private static List<String> chosen(String component, Collection<LiveMember> living) {
        List<LiveMember> able = living.stream()
                .filter(one -> one.accepts(component) && !one.maintained())
                .toList();
        return Rendezvous.order(component, able, LiveMember::peer).stream()
                .sorted(Comparator.comparing(one -> !one.runs(component)))
                .limit(NODES)
                .map(LiveMember::peer)
                .toList();
    }
}
