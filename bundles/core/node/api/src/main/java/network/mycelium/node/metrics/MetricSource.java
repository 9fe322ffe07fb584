package network.mycelium.node.metrics;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/// The metrics of one bundle: a service. [Metrics] is one that counts; others may read what is counted elsewhere. One
/// that throws, takes longer than 3 s or has more than [#MAX_SAMPLES] is left out, and named by a metric of the
/// node.
@ConsumerType
public interface MetricSource {
    /// Samples of one source at most.
    int MAX_SAMPLES = 10_000;

    /// The metrics as they are now; from any thread.
    List<Metric> read();
}
