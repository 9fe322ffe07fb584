/// Runs the alert rules on a node, shares their states with the members, and offers the `alert` commands.
package network.mycelium.telemetry.provider.alert;
