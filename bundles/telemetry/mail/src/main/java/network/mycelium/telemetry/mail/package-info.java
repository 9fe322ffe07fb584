/// The component `mail`.
package network.mycelium.telemetry.mail;
