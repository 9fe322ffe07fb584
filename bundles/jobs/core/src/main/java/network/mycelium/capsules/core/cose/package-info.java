/// COSE_Sign1 messages (RFC 9052).
package network.mycelium.capsules.core.cose;
