package network.mycelium.mycorrhiza.provider.simulate;

import static network.mycelium.mycorrhiza.provider.simulate.Figures.rounded;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import network.mycelium.mycorrhiza.provider.simulate.StressResult.Phase;
import network.mycelium.mycorrhiza.provider.simulate.StressResult.Second;
import network.mycelium.mycorrhiza.provider.simulate.StressSimulation.Parameters;
import network.mycelium.mycorrhiza.provider.simulate.SvgPlot.Chart;
import network.mycelium.mycorrhiza.provider.simulate.SvgPlot.Marker;
import network.mycelium.mycorrhiza.provider.simulate.SvgPlot.Series;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;

/// The output of `simulate stress`.
record StressReport(Parameters parameters, StressResult result) implements Report {
    static final String SCHEMA = "{simulated:flag, seed:integer, node_count:integer, failure_rate:number, load:number,"
            + " network, failed_nodes:integer, broker_failed:flag, resource_fulfillment_rate:number?,"
            + " performance_degradation:number?, recovery_time:number?, alternative_path_usage:number?,"
            + " baseline_metrics:record, stress_metrics:record, timeline:records}";

    @Override
    public Shown shown() {
        Map<String, Object> baseline = metrics(result.baseline());
        Map<String, Object> stress = metrics(result.stress());
        Table timeline = Table.of("second", "requested", "granted", "waiting");
        result.timeline().forEach(one -> timeline.row(one.second(), one.requested(), one.granted(), one.waiting()));
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("simulated", true);
        json.put("seed", parameters.seed());
        json.put("node_count", parameters.nodes());
        json.put("failure_rate", parameters.failureRate());
        json.put("load", parameters.load());
        json.put("network", network());
        json.put("failed_nodes", result.failedNodes());
        json.put("broker_failed", result.brokerFailed());
        json.put("resource_fulfillment_rate", rounded(result.stress().fulfillment()));
        json.put("performance_degradation", rounded(result.degradation()));
        json.put("recovery_time", rounded(result.recoverySeconds()));
        json.put("alternative_path_usage", rounded(result.alternativePathUsage()));
        json.put("baseline_metrics", baseline);
        json.put("stress_metrics", stress);
        json.put("timeline", timeline);
        Table phases = Table.of("metric", "baseline", "stress");
        baseline.forEach((name, value) -> phases.row(name.replace('_', ' '), value, stress.get(name)));
        return new Shown("Simulated stress: " + setup() + "\n\n" + headline().text() + "\n\n" + phases.text(), json);
    }

    private Table headline() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("requests served", percent(result.stress().fulfillment()));
        figures.put("performance degradation", percent(result.degradation()));
        figures.put("recovery time", recovery());
        figures.put("alternative path usage", percent(result.alternativePathUsage()));
        return Table.single(figures);
    }

    private static Map<String, Object> metrics(Phase phase) {
        Map<String, Object> metrics = new LinkedHashMap<>();
        metrics.put("requests", phase.requests());
        metrics.put("fulfillment_rate", rounded(phase.fulfillment()));
        metrics.put("performance", rounded(phase.performance()));
        metrics.put("median_wait_millis", rounded(phase.medianWaitMillis()));
        metrics.put("p99_wait_millis", rounded(phase.p99WaitMillis()));
        metrics.put("connected_share", rounded(phase.connected()));
        metrics.put("overall_health", rounded(phase.health()));
        return metrics;
    }

    private String network() {
        return parameters.network().name().toLowerCase(Locale.ROOT);
    }

    private String setup() {
        return "%d of %d nodes fail%s, load %s, %s, seed %d"
                .formatted(
                        result.failedNodes(),
                        parameters.nodes(),
                        result.brokerFailed() ? " (including the broker)" : "",
                        rounded(parameters.load()),
                        network(),
                        parameters.seed());
    }

    private static String percent(OptionalDouble fraction) {
        return fraction.isEmpty() ? "unknown" : String.format(Locale.ROOT, "%.1f %%", 100 * fraction.orElseThrow());
    }

    private String recovery() {
        OptionalDouble seconds = result.recoverySeconds();
        return seconds.isEmpty() ? "not reached" : String.format(Locale.ROOT, "%.2f s", seconds.orElseThrow());
    }

    @Override
    public String svg() {
        List<Marker> markers = new ArrayList<>();
        if (result.failedNodes() > 0) {
            markers.add(new Marker(0, "failure"));
            result.recoverySeconds().ifPresent(seconds -> markers.add(new Marker(seconds, "recovered")));
        }
        List<Second> seconds = result.timeline();
        String time = "seconds since the failure";
        Chart rates = Chart.lines(
                "Requests per second",
                time,
                Series.of("requested", seconds, Second::second, Second::requested),
                Series.of("granted", seconds, Second::second, Second::granted));
        Chart waiting = Chart.lines("Waiting requests", time, Series.of("", seconds, Second::second, Second::waiting));
        return SvgPlot.draw(
                "Simulated stress", setup() + ": " + summary(), List.of(rates.with(markers), waiting.with(markers)));
    }

    @Override
    public String summary() {
        return "served %s, recovery %s".formatted(percent(result.stress().fulfillment()), recovery());
    }
}
