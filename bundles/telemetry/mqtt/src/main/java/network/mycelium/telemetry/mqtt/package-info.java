/// The component `mqtt`.
package network.mycelium.telemetry.mqtt;
