/// The byte strings that COSE and DSSE sign, and a cache of verified signatures.
package network.mycelium.libp2p.core.signing;
