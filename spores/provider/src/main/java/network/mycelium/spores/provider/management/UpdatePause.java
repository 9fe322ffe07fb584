package network.mycelium.spores.provider.management;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Director.NodeReport;

/// Pauses rollouts while more than a fifth of the members recently became unreachable, for any reason. Concurrent
/// rollouts may restart more nodes than each of them allows. One node may always be unreachable.
final class UpdatePause implements Duty {
    static final String GO = "roll-outs may go on";
    private static final String WAIT = "%d of %d members went away in the last minutes: %s";

    /// Who is away for longer may never come back.
    private static final long LATELY = Duration.ofMinutes(10).toMillis();

    private final Map<String, Long> awaySince = new HashMap<>();

    @Override
    public String look(List<NodeReport> nodes, long nowMillis) {
        awaySince.keySet().retainAll(nodes.stream().map(NodeReport::peer).toList());
        for (NodeReport node : nodes) {
            if (node.alive()) {
                awaySince.remove(node.peer());
            } else {
                awaySince.putIfAbsent(node.peer(), nowMillis);
            }
        }
        List<String> away = nodes.stream()
                .filter(node -> !node.alive() && nowMillis - awaySince.get(node.peer()) < LATELY)
                .map(NodeReport::name)
                .toList();
        return away.size() > Math.max(1, nodes.size() / 5)
                ? WAIT.formatted(away.size(), nodes.size(), Duty.some(away))
                : GO;
    }
}
