/// Virtual machines on this machine, by QEMU. Each is a container whose program is a QEMU of its own, so it has the
/// limits, logs, fences and restarts of containers, and runs on when the node's process ends.
///
/// [network.mycelium.containers.machines.qemu.Qemu] finds out whether and how machines run here, and
/// [network.mycelium.containers.machines.qemu.Machines] runs them.
package network.mycelium.containers.machines.qemu;
