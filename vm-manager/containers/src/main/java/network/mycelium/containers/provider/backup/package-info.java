/// Volumes, VM disks and images in the network's backup.
package network.mycelium.containers.provider.backup;
