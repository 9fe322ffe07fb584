/// Exchanges blobs with nodes of earlier releases.
package network.mycelium.containers.images.compat;
