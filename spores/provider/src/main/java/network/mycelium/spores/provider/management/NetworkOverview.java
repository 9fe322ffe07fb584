package network.mycelium.spores.provider.management;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.NodeReport;

/// Says who is missing, and what does not run where it is directed.
final class NetworkOverview implements Duty {
    private final Supplier<List<Directive>> directives;
    private final Function<Directive, List<String>> placement;

    /// @param placement peer ids of the nodes on which something is to run
    NetworkOverview(Supplier<List<Directive>> directives, Function<Directive, List<String>> placement) {
        this.directives = directives;
        this.placement = placement;
    }

    @Override
    public String look(List<NodeReport> nodes, long nowMillis) {
        List<String> silent = nodes.stream()
                .filter(node -> !node.alive())
                .map(NodeReport::name)
                .toList();
        List<String> unmet = new ArrayList<>();
        for (Directive directive : directives.get()) {
            List<String> placed = placement.apply(directive);
            nodes.stream()
                    .filter(node -> node.alive() && placed.contains(node.peer()) && !runs(node, directive))
                    .forEach(node -> unmet.add("%s on %s".formatted(directive.component(), node.name())));
        }
        return "%d of %d members are here%s%s"
                .formatted(
                        nodes.size() - silent.size(),
                        nodes.size(),
                        silent.isEmpty() ? "" : "; missing: " + Duty.some(silent),
                        unmet.isEmpty() ? "" : "; directed and not running: " + Duty.some(unmet));
    }

    private static boolean runs(NodeReport node, Directive directive) {
        return directive.count() == Directive.ON_DEMAND || node.runs(directive.component());
    }
}
