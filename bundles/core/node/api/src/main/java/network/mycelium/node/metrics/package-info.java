/// Metrics of bundles, in the data model of [Prometheus](https://prometheus.io/docs/concepts/data_model/). A bundle
/// registers one [Metrics] as a service; an exporter reads [NodeMetrics].
@Export
@Version("1.0.0")
package network.mycelium.node.metrics;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
