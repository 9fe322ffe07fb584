/// Finds out whether this node is reachable, and dials back for others (libp2p/specs, `autonat/autonat-v2.md`).
package network.mycelium.nat.autonat;
