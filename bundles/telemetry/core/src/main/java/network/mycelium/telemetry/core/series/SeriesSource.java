package network.mycelium.telemetry.core.series;

import java.util.List;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;

/// The data that a query reads.
@FunctionalInterface
public interface SeriesSource {
    /// A selected series. Its samples stay compressed until [#read], so a query can process one series at a time.
    interface Selected {
        Labels labels();

        /// Decodes the samples, stale markers included. They may extend beyond the selected period, and may be none.
        Series read();
    }

    /// The series that satisfy all matchers, each once, ordered by labels. Both times are inclusive.
    List<Selected> select(List<LabelMatcher> matchers, long from, long to);
}
