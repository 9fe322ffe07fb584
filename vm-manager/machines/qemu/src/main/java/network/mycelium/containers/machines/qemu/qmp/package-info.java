/// QEMU's monitor protocol (QMP) on a unix socket.
package network.mycelium.containers.machines.qemu.qmp;
