/// Runs the packet router on a node, stores packets, and provides the `info` commands.
package network.mycelium.mycorrhiza.provider.mesh.info;
