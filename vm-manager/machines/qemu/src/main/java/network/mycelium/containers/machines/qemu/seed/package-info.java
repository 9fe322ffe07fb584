/// What a guest's own system is told at its first start, as cloud-init reads it.
package network.mycelium.containers.machines.qemu.seed;
