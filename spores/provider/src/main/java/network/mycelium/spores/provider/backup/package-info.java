/// Backup files of the primary spore: how they are made, restored and kept.
package network.mycelium.spores.provider.backup;
