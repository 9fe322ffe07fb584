package network.mycelium.telemetry.core.series;

import java.time.Instant;
import network.mycelium.telemetry.series.Sample;

/// Why a store refuses a sample.
public enum Refusal {
    INVALID("its labels are invalid. A series needs a metric name, and has at most %d labels with %d characters in all"
            .formatted(SampleCheck.MAX_LABELS, SampleCheck.MAX_CHARACTERS)),
    LATE("its series has a later sample, or another value for that time. Send each series in the order of time"),
    TOO_OLD("it is older than the retention. Give times in milliseconds, or raise retention.days"),
    FUTURE("it is more than 10 minutes in the future. Check the clocks"),
    SERIES_LIMIT("the node has too many series. Drop a label that has many values, or raise max.series"),
    MEMORY_LIMIT("too many samples wait for the disk. See `node health`");

    private final String explanation;

    Refusal(String explanation) {
        this.explanation = explanation;
    }

    /// A sentence for the sender.
    public String describe(Sample sample) {
        String series = sample.labels().toString();
        return "The sample of %s at %s is refused: %s."
                .formatted(
                        series.length() > 200 ? series.substring(0, 200) + "..." : series,
                        Instant.ofEpochMilli(sample.time()),
                        explanation);
    }
}
