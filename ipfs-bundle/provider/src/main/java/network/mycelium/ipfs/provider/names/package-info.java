/// IPNS and the mutable file system: their services, commands and RPC endpoints.
package network.mycelium.ipfs.provider.names;
