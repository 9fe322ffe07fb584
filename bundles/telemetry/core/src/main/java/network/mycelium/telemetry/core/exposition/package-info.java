/// Parses the text formats of Prometheus and OpenMetrics, and turns successive readings into samples.
package network.mycelium.telemetry.core.exposition;
