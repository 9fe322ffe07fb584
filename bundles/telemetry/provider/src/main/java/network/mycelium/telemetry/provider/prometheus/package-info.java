/// Prometheus's HTTP API for queries, and its remote write.
package network.mycelium.telemetry.provider.prometheus;
