package network.mycelium.node.metrics;

import java.io.IOException;
import org.osgi.annotation.versioning.ProviderType;

/// The metrics of all bundles of this node, and of the node itself. Thread-safe.
@ProviderType
public interface NodeMetrics {
    /// The media type of what [#write] writes.
    String MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /// Writes them in the
    /// [text format of Prometheus](https://prometheus.io/docs/instrumenting/exposition_formats/). It waits for slow
    /// sources for 3 s at most. Of two metrics of one name the one of the lower service id is written.
    ///
    /// @throws IOException if the writer takes no more
    void write(Appendable out) throws IOException;
}
