/// Parses sensor payloads, and derives statuses from the readings.
package network.mycelium.telemetry.core.sensor;
