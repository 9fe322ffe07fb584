/// The Kademlia DHT of IPFS (ipfs/specs, routing/kad-dht.md). The caller supplies the network, the clock and
/// randomness.
package network.mycelium.ipfs.dht;
