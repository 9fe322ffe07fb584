package network.mycelium.component.director.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy.Use;

/// The bindings whose key is the name of [SharedData]. They say which node has it while no instance mounts it.
final class DataBindings {
    private DataBindings() {}

    /// The key of an instance is `COMPONENT/INSTANCE`.
    static boolean isOfData(String key) {
        return key.indexOf('/') <= 0;
    }

    /// The version that replaces all known ones, of data or of an instance that is not directed.
    static Binding next(StateView view, String key, int replica, String peer, Start start) {
        long generation =
                view.recorded(key).stream().mapToLong(Binding::generation).max().orElse(0) + 1;
        return new Binding(key, replica, generation, 0, 0, peer, List.of(), "", start, false, false);
    }

    /// That of a volume is needed while another node has a copy, and that of a path until its node lists the path.
    static boolean isNeeded(Binding binding, StateView view) {
        var data = new SharedData(binding.key(), true);
        return data.isPath()
                ? view.stored()
                        .filter(one -> one.peer().equals(binding.owner())
                                && data.overlaps(one.copy().name()))
                        .noneMatch(one -> view.role(one.peer(), one.copy(), Optional.empty()) == Role.CURRENT)
                : view.stored()
                        .anyMatch(one -> !one.peer().equals(binding.owner())
                                && one.copy().name().equals(data.name()));
    }

    static List<String> volumes(Directive directive) {
        return directive.state().shared().orElse(List.of()).stream()
                .filter(data -> !data.isPath())
                .map(SharedData::name)
                .toList();
    }

    /// The binding of a volume follows its users. These are the new versions for the volumes that this node serves.
    static List<Binding> updates(StateView view, Collection<Directive> directives, String self) {
        Map<String, Boolean> isServed = new HashMap<>();
        for (Directive directive : directives) {
            for (String name : volumes(directive)) {
                if (view.chosen(name).filter(one -> !isExistingOn(self, one)).isPresent()) {
                    List<Binding> own = view.bindings(directive);
                    isServed.merge(name, !own.isEmpty() && isExistingOn(self, own.getFirst()), Boolean::logicalAnd);
                }
            }
        }
        List<Binding> updates = new ArrayList<>();
        view.stored()
                .filter(one -> one.peer().equals(self) && one.copy().use() == Use.PRIMARY)
                .map(one -> one.copy().name())
                .filter(name -> isServed.getOrDefault(name, false))
                .forEach(name -> updates.add(next(view, name, 0, self, Start.EXISTING)));
        return updates;
    }

    private static boolean isExistingOn(String peer, Binding binding) {
        return binding.owner().equals(peer) && binding.start() == Start.EXISTING;
    }
}
