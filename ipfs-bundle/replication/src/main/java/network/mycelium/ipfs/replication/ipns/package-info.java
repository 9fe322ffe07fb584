/// IPNS as in specs.ipfs.tech/ipns/ipns-record: the keys of this node, and the records of all names in the network.
package network.mycelium.ipfs.replication.ipns;
