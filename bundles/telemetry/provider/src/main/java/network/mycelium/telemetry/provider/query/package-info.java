/// The commands that query, list and export series.
package network.mycelium.telemetry.provider.query;
