/// Keeps each connection on the best path: hole punching (libp2p/specs, `relay/DCUtR.md`) and failover.
package network.mycelium.nat.path;
