/// The component `mail`, which sends alerts by SMTP.
package network.mycelium.telemetry.mail;
