/// Snapshots of volumes, and restores of every kind of volume.
package network.mycelium.containers.provider.restore;
