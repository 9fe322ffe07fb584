/// The network of virtual machines: frames of guests, and packets between nodes.
///
/// An [Overlay] is a node's part of it. It connects VMs, each by a [GuestLink] to its QEMU, this host by a [Tun], and
/// other nodes by streams. Its caller supplies the owner of each address.
package network.mycelium.containers.machines.link;
