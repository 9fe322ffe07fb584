/// Disks and kernels in container images, for machines to start from.
package network.mycelium.containers.machines.qemu.image;
