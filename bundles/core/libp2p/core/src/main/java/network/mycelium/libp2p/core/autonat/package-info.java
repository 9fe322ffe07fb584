/// The messages and the client of AutoNAT v2 (libp2p/specs, `autonat/autonat-v2.md`).
package network.mycelium.libp2p.core.autonat;
