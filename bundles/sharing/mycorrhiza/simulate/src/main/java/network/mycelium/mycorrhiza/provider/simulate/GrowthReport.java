package network.mycelium.mycorrhiza.provider.simulate;

import static network.mycelium.mycorrhiza.provider.simulate.Figures.rounded;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import network.mycelium.mycorrhiza.provider.simulate.GrowthSimulation.Parameters;
import network.mycelium.mycorrhiza.provider.simulate.GrowthSimulation.Sample;
import network.mycelium.mycorrhiza.provider.simulate.SvgPlot.Chart;
import network.mycelium.mycorrhiza.provider.simulate.SvgPlot.Series;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;

/// The output of `simulate growth`.
record GrowthReport(Parameters parameters, List<Sample> samples) implements Report {
    static final String SCHEMA = "{simulated:flag, seed:integer, initial_nodes:integer, growth_steps:integer,"
            + " links:integer, max_connections:integer, steps:records}";

    @Override
    public Shown shown() {
        Table text = Table.of("step", "nodes", "edges", "clustering", "path length", "max degree", "flow efficiency");
        Table steps = Table.of(
                "step",
                "node_count",
                "edge_count",
                "clustering_coefficient",
                "average_path_length",
                "degree_distribution",
                "resource_flow_efficiency");
        for (Sample sample : samples) {
            addRow(text, sample, sample.degrees().lastKey());
            addRow(steps, sample, sample.degrees());
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("simulated", true);
        json.put("seed", parameters.seed());
        json.put("initial_nodes", parameters.initialNodes());
        json.put("growth_steps", parameters.steps());
        json.put("links", parameters.links());
        json.put("max_connections", parameters.maxConnections());
        json.put("steps", steps);
        return new Shown("Simulated growth: " + setup() + "\n\n" + text.text(), json);
    }

    private static void addRow(Table table, Sample sample, Object degrees) {
        table.row(
                sample.step(),
                sample.nodes(),
                sample.edges(),
                rounded(sample.clustering()),
                rounded(sample.pathLength()),
                degrees,
                rounded(sample.flowEfficiency()));
    }

    private String setup() {
        return "%d to %d nodes, %d links per new node, at most %d per node, seed %d"
                .formatted(
                        parameters.initialNodes(),
                        samples.getLast().nodes(),
                        parameters.links(),
                        parameters.maxConnections(),
                        parameters.seed());
    }

    @Override
    public String svg() {
        Series degrees = Series.of(
                "", List.copyOf(samples.getLast().degrees().entrySet()), Map.Entry::getKey, Map.Entry::getValue);
        return SvgPlot.draw(
                "Simulated growth",
                setup(),
                List.of(
                        overNodes("Average path length in hops", Sample::pathLength),
                        overNodes("Clustering coefficient", Sample::clustering),
                        overNodes("Resource flow efficiency", Sample::flowEfficiency),
                        new Chart("Nodes by degree at the last step", "degree", true, List.of(degrees), List.of())));
    }

    private Chart overNodes(String title, ToDoubleFunction<Sample> figure) {
        return Chart.lines(title, "nodes", Series.of("", samples, Sample::nodes, figure));
    }

    @Override
    public String summary() {
        Sample last = samples.getLast();
        return "%d nodes, path length %s, flow efficiency %s"
                .formatted(last.nodes(), rounded(last.pathLength()), rounded(last.flowEfficiency()));
    }
}
