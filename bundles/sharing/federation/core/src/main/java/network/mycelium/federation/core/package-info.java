/// Agreements between networks, what they allow, and their encodings.
package network.mycelium.federation.core;
