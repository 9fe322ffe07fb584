/// What a virtual machine is to be, and how QEMU is told.
package network.mycelium.containers.machines.qemu.spec;
