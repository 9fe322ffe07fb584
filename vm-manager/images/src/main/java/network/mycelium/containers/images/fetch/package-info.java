/// Images from others: tags from the registry, and blobs from members of the network first.
package network.mycelium.containers.images.fetch;
