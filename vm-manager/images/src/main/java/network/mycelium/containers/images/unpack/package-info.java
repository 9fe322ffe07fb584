/// Unpacks untrusted layer archives into directories.
package network.mycelium.containers.images.unpack;
