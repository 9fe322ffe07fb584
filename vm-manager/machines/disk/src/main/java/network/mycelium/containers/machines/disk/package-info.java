/// The disk of a virtual machine: an image, what was written over it, and a server for both.
///
/// [Disk] is the content. It is changed by the VM through a [DiskServer], or by a node that runs a standby. QEMU
/// flushes its disk whenever it is paused, so a caller that pauses it often calls [Disk#flush] just before.
package network.mycelium.containers.machines.disk;
