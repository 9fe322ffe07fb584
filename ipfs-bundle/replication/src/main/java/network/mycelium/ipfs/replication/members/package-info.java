/// The network as one node sees it: membership, access and trust.
package network.mycelium.ipfs.replication.members;
