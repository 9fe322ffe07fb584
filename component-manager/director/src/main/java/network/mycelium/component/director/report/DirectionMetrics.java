package network.mycelium.component.director.report;

import java.util.List;
import java.util.Map;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The network as this node sees it: who is there, what is directed, and what of that is not done.
@Component
public final class DirectionMetrics implements MetricSource {
    private final Director director;

    @Activate
    public DirectionMetrics(@Reference Director director) {
        this.director = director;
    }

    @Override
    public List<Metric> read() {
        List<NodeReport> nodes = director.nodes();
        long alive = nodes.stream().filter(NodeReport::alive).count();
        long problems = nodes.stream()
                .flatMap(node -> node.components().stream())
                .filter(running -> !running.problem().isEmpty())
                .filter(running -> !running.state().equals(NodeState.STARTING)
                        || running.component().contains("/"))
                .count();
        return List.of(
                new Metric(
                        "mycelium_network_members",
                        Type.GAUGE,
                        "Members of the network, by whether they are reachable.",
                        List.of(
                                new Sample("", Map.of("alive", "true"), alive),
                                new Sample("", Map.of("alive", "false"), nodes.size() - alive))),
                one(
                        "mycelium_directives",
                        "Directives in effect.",
                        director.directives().size()),
                one(
                        "mycelium_directives_ignored",
                        "Statements and reports that are ignored.",
                        director.ignored().size()),
                one("mycelium_directed_problems", "Components that do not run on a member as directed.", problems));
    }

    private static Metric one(String name, String help, long value) {
        return new Metric(name, Type.GAUGE, help, List.of(new Sample("", Map.of(), value)));
    }
}
