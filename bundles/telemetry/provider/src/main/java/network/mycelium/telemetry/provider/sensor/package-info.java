/// The sensors of a node: their drivers, storage and commands.
package network.mycelium.telemetry.provider.sensor;
