/// Reads the disks of format 2.
package network.mycelium.containers.provider.machine.compat;
