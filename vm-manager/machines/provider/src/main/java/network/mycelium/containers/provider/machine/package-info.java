/// Virtual machines of deployments on this node: what they start from, their disks, and their network.
package network.mycelium.containers.provider.machine;
