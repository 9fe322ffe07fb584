/// The component `ipfs-public`: the DHT, IPNS and Bitswap with IPFS nodes outside the network.
package network.mycelium.ipfs.swarm;
