package network.mycelium.telemetry.core.series;

import java.util.Optional;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// The conditions that a sample has to meet regardless of the stored series.
public final class SampleCheck {
    public static final int MAX_LABELS = 64;
    public static final int MAX_CHARACTERS = 4096;
    /// How far a sample may be ahead of the clock, in milliseconds.
    public static final long MAX_AHEAD = 600_000;
    /// The label by which a replica tells its members apart. No other series may have it.
    public static final String ORIGIN = "__origin__";

    private SampleCheck() {}

    /// @param retention in milliseconds
    public static Optional<Refusal> check(Sample sample, long now, long retention) {
        if (sample.time() > now + MAX_AHEAD) {
            return Optional.of(Refusal.FUTURE);
        }
        if (sample.time() < now - retention) {
            return Optional.of(Refusal.TOO_OLD);
        }
        return isValid(sample.labels()) ? Optional.empty() : Optional.of(Refusal.INVALID);
    }

    public static boolean isValid(Labels labels) {
        long characters = 0;
        for (int i = 0; i < labels.size(); i++) {
            if (labels.name(i).isEmpty() || labels.name(i).equals(ORIGIN)) {
                return false;
            }
            characters += (long) labels.name(i).length() + labels.value(i).length();
        }
        return labels.size() <= MAX_LABELS
                && characters <= MAX_CHARACTERS
                && !labels.metric().isEmpty();
    }
}
