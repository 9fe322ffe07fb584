/// The read-only FUSE mount of IPFS content.
package network.mycelium.ipfs.provider.mount;
