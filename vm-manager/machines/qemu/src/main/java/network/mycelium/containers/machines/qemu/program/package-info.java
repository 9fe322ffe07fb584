/// The QEMU of this node: whether and how it runs machines, and the containers that keep it in.
package network.mycelium.containers.machines.qemu.program;
