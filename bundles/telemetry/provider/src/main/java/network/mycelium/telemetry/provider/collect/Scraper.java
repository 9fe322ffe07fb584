package network.mycelium.telemetry.provider.collect;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.telemetry.core.exposition.SeriesTable;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.TimeSeries;

/// Stores the readings of one exporter. A failed reading stores none of its samples. Only [#last] is thread-safe.
final class Scraper {
    /// @param problem why the reading failed, or why samples were refused; otherwise empty
    record Outcome(Instant time, boolean up, int samples, String problem) {}

    final ScrapeTarget target;

    private final TimeSeries series;
    private final SeriesTable exported;
    private final SeriesTable report = new SeriesTable(3);
    private volatile Optional<Outcome> last = Optional.empty();

    Scraper(ScrapeTarget target, TimeSeries series) {
        this.target = target;
        this.series = series;
        exported = new SeriesTable(target.maxSamples());
    }

    Optional<Outcome> last() {
        return last;
    }

    void scrape(long time, String node) throws InterruptedException {
        Labels source = Labels.of("instance", target.instance(), "job", target.job(), Labels.NODE, node);
        long began = System.nanoTime();
        exported.begin(time, source);
        String failure = "";
        try {
            ExporterRequest.read(target, exported);
        } catch (IOException e) {
            exported.discard();
            failure = e.getMessage();
        }
        boolean up = failure.isEmpty();
        int count = exported.size();
        report.begin(time, source);
        report.put("up", up ? 1 : 0);
        report.put("scrape_duration_seconds", Math.round((System.nanoTime() - began) / 1e6) / 1e3);
        report.put("scrape_samples_scraped", count);
        // The report comes first, so that neither the series limit nor an exporter's own `up` displaces it.
        List<Sample> samples = report.end();
        samples.addAll(exported.end());
        AppendResult result = series.append(samples);
        String refused = result.refused() == 0 ? "" : result.refused() + " samples refused: " + result.reason();
        last = Optional.of(new Outcome(Instant.ofEpochMilli(time), up, count, up ? refused : failure));
    }

    /// Ends all series with stale markers.
    void end(long now) {
        long time = Math.max(
                now, last.map(outcome -> outcome.time.toEpochMilli() + 1).orElse(now));
        for (SeriesTable table : List.of(report, exported)) {
            table.begin(time, Labels.EMPTY);
            series.append(table.end());
        }
    }
}
