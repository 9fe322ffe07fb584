/// Alert rules, the states of alerts, and the decision when to notify.
package network.mycelium.telemetry.core.alert;
