/// The policies of alert channels, and the contents of queued notifications.
package network.mycelium.telemetry.core.notify;
