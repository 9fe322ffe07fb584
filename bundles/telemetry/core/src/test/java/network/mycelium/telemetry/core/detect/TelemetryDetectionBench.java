package network.mycelium.telemetry.core.detect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.telemetry.series.Series;
import network.mycelium.testing.PublicFiles;
import network.mycelium.testkit.Metric;

/// Measures detection and forecasts on the files of the Numenta Anomaly Benchmark, in the directory `nab` of the public
/// test files. Its only argument is `--json`.
public final class TelemetryDetectionBench {
    private TelemetryDetectionBench() {}

    public static void main(String[] args) throws IOException {
        Metric.print(measure(), List.of(args).contains("--json"));
    }

    /// Runs all measurements.
    public static List<Metric> measure() throws IOException {
        List<Nab.Case> cases = Nab.read(PublicFiles.path("nab"));
        List<Metric> metrics = new ArrayList<>();
        double extremes = Nab.score(cases, TelemetryDetectionBench::newExtremes);
        for (boolean watched : List.of(false, true)) {
            String name = "NAB standard score, %d files, %s".formatted(cases.size(), watched ? "watched" : "default");
            var score = new Metric(name, "points");
            score.ours(Nab.score(cases, series -> Nab.detect(series, watched)));
            score.peer("new extremes alone", extremes);
            metrics.add(score);
        }
        List<DailyCycles> cycles = DailyCycles.of(cases);
        var error = new Metric("forecast error, a day ahead, %d daily cycles".formatted(cycles.size()), "%");
        error.ours(100 * DailyCycles.meanRatio(cycles));
        error.peer("seasonal naive", 100);
        var coverage = new Metric("values within the forecast's 90 % interval", "%");
        coverage.ours(100 * DailyCycles.meanCoverage(cycles));
        metrics.addAll(List.of(error, coverage));
        return metrics;
    }

    /// Values that are 5 % of the range beyond all earlier ones.
    private static boolean[] newExtremes(Series series) {
        boolean[] detections = new boolean[series.size()];
        double low = series.value(0);
        double high = low;
        for (int i = 0; i < series.size(); i++) {
            detections[i] = Math.max(series.value(i) - high, low - series.value(i)) > 0.05 * (high - low);
            low = Math.min(low, series.value(i));
            high = Math.max(high, series.value(i));
        }
        return detections;
    }
}
