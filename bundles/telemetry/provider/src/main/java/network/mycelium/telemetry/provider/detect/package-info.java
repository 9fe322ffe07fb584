/// Anomaly scores, forecasts and energy.
package network.mycelium.telemetry.provider.detect;
