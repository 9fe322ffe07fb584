/// Anomaly detection, forecasts and the division of energy among workloads.
package network.mycelium.telemetry.core.detect;
