/// The byte strings that COSE and DSSE sign.
package network.mycelium.libp2p.core.signing;
