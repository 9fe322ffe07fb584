/// The component `models`.
package network.mycelium.telemetry.models;
