/// The list of pins and replicas, on which all nodes converge. Each member signs its own part in pages. The newest page
/// of each number wins, regardless of its sender. The package uses no clock, thread or network.
package network.mycelium.ipfs.replication.list;
