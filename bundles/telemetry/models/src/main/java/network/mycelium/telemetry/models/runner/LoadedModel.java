package network.mycelium.telemetry.models.runner;

import java.util.List;
import network.mycelium.capsules.runner.RunLimits;

/// What a worker has found by loading a model.
///
/// @param inputs each such as `X: float32[?,3]`
/// @param peakBytes the most memory that loading took. For decision trees it is many times the size of the file
public record LoadedModel(List<String> inputs, List<String> outputs, long peakBytes) {
    private static final long STEP_BYTES = 64L << 20;

    /// A memory limit for runs, in MiB. Few distinct limits let more jobs share a slot.
    public int memoryMib() {
        long model = (peakBytes + peakBytes / 4) / STEP_BYTES * STEP_BYTES;
        return Math.toIntExact((RunLimits.DEFAULT.memoryBytes() + model) >> 20);
    }
}
