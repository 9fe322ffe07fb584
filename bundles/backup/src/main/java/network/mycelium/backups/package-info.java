/// The component `backup`: scheduled backups of the network to a restic repository, and their restore.
package network.mycelium.backups;
