/// Exchanges selected content with peers outside the network.
package network.mycelium.ipfs.provider.sharing;
