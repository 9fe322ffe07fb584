/// TLS for clients. It is a package of its own, so that a small bundle can embed it without the rest of the core.
package network.mycelium.telemetry.core.tls;
