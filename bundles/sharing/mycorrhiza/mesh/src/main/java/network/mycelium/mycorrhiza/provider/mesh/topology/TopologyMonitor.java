package network.mycelium.mycorrhiza.provider.mesh.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.mycorrhiza.core.card.MeshMember;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.NetworkMap;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The topology's health check and metrics.
@Component
public final class TopologyMonitor implements HealthCheck, MetricSource, UnusableSettings {
    private final TopologyService topology;

    @Activate
    public TopologyMonitor(@Reference TopologyService topology) {
        this.topology = topology;
    }

    @Override
    public String name() {
        return "topology";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        new TreeMap<>(unusable())
                .forEach((key, reason) -> problems.add(new Problem(
                        "%s is not applied: %s".formatted(key, reason),
                        "Correct it with `node config %s`.".formatted(MeshSettings.PID))));
        int nodes = topology.graph().size();
        int links = topology.neighbours().size();
        if (nodes > 1 && links == 0) {
            problems.add(new Problem(
                    "This node has no link, although other members run the mesh",
                    "Check that it reaches them, and that `topology map` shows a member with a free link."));
        }
        return new Finding("nodes on the map: %d, links of this node: %d".formatted(nodes, links), problems);
    }

    @Override
    public Map<String, String> unusable() {
        return topology.unusableSettings();
    }

    @Override
    public List<Metric> read() {
        var metrics = new Metrics();
        NetworkMap map = topology.map();
        metrics.gauge("mycelium_mesh_nodes", "Nodes on the map.", map.nodes()::size);
        metrics.gauge("mycelium_mesh_unconfirmed_links", "Links that only one end lists.", map::unconfirmed);
        var links = metrics.gauge("mycelium_mesh_links", "Links of this node.", "strength");
        List<NodeCard.Link> own = topology.card().links();
        for (ConnectionStrength strength : ConnectionStrength.values()) {
            links.with(strength.text()).add((double)
                    own.stream().filter(link -> link.strength() == strength).count());
        }
        NetworkHealth health = topology.health();
        metrics.gauge("mycelium_mesh_health", "The weighted health of the map, from 0 to 1.", health::overall);
        var terms = metrics.gauge("mycelium_mesh_health_term", "Each term of the health, from 0 to 1.", "term");
        health.terms().forEach((term, score) -> terms.with(term.text()).add(score));
        MeshMember.Counters counters = topology.counters();
        metrics.counter("mycelium_mesh_cards_published_total", "Cards that this node signed.")
                .add(counters.cardsPublished());
        metrics.counter("mycelium_mesh_links_opened_total", "Links that began.").add(counters.linksOpened());
        metrics.counter("mycelium_mesh_links_lost_total", "Links that failed or were closed.")
                .add(counters.linksLost());
        return metrics.read();
    }
}
