package network.mycelium.containers.provider.serve;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.node.status.StatusLine;
import network.mycelium.support.host.HostProbe;
import org.osgi.service.component.annotations.Component;

/// Publishes this node's CPU load to all members, for endpoints that select by load.
@Component
public final class NodeLoad implements StatusLine {
    private static final String NAME = "load";
    /// Smaller changes are not told: each one goes to all members.
    private static final double CHANGE = 0.1;

    private volatile double told;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Object value() {
        return text(measured());
    }

    @Override
    public String report() {
        told = told(told, measured());
        return text(told);
    }

    private static String text(double load) {
        return String.format(Locale.ROOT, "%.1f", load);
    }

    /// Of the last minute, from 0 to 1.
    private static double measured() {
        return Math.min(HostProbe.load(), 1);
    }

    /// What is told after something else was.
    static double told(double before, double now) {
        return Math.abs(now - before) < CHANGE ? before : Math.round(now * 10) / 10.0;
    }

    /// What nodes told, by their peer ids; nothing of those who tell none.
    static Map<String, Double> of(List<NodeReport> nodes) {
        return nodes.stream()
                .filter(node -> node.status().getOrDefault(NAME, "").matches("0\\.\\d|1\\.0"))
                .collect(Collectors.toMap(
                        NodeReport::peer,
                        node -> Double.parseDouble(node.status().get(NAME))));
    }
}
