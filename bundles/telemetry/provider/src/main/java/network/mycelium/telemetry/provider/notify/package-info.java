/// Alert channels: their configuration, the queue of notifications, and delivery by HTTP.
package network.mycelium.telemetry.provider.notify;
