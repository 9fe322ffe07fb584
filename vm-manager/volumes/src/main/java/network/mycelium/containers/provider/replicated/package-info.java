/// Replicated volumes on a node: its copies, their connections, and the devices that containers mount.
package network.mycelium.containers.provider.replicated;
