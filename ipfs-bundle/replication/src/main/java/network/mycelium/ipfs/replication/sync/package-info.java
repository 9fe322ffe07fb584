/// Replicates IPNS records and the mutable file system among the members.
package network.mycelium.ipfs.replication.sync;
