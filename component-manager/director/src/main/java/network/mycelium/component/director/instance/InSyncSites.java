package network.mycelium.component.director.instance;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import network.mycelium.component.Directive;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.state.StateView;

/// Keeps an instance with replicated data on the nodes that have the most in-sync copies of it. Inventories may be
/// late, so this is a hint: the component decides whether a node may really use its copy.
final class InSyncSites {
    private InSyncSites() {}

    /// @param selected the nodes that could run it if it had no data
    /// @return empty if no living node has an in-sync copy. Any node then takes the instance, and reports what it
    ///     waits for
    static List<Site> of(Directive directive, List<Site> selected, List<Site> living, StateView state) {
        String key = directive.key();
        Map<String, Integer> copies = state.inSync(key);
        if (copies.isEmpty()
                || directive.once() != Directive.Once.FENCED
                || state.pin(directive).isPresent()) {
            return List.of();
        }
        List<Site> holders = living.stream()
                .filter(site -> copies.containsKey(site.member.peer()) && LiveMember.takesPart(site.member.member()))
                .toList();
        int most = holders.stream()
                .mapToInt(site -> copies.get(site.member.peer()))
                .max()
                .orElse(0);
        // A node that serves has all data, whatever its inventory says.
        List<Site> best = living.stream()
                .filter(site ->
                        (holders.contains(site) && copies.get(site.member.peer()) == most) || site.isHealthy(key))
                .toList();
        // Without a selected one, it stays where it can build a copy on another node.
        return preferring(preferring(best, site -> site.unfit(key).isEmpty()), selected::contains);
    }

    private static List<Site> preferring(List<Site> sites, Predicate<Site> isBetter) {
        List<Site> better = sites.stream().filter(isBetter).toList();
        return better.isEmpty() ? sites : better;
    }
}
