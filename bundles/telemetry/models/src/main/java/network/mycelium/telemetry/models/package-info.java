/// The component `models`: its services and commands.
package network.mycelium.telemetry.models;
