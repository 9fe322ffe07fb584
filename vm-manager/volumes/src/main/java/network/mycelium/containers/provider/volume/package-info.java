/// Volumes of the containers of this node: of its own disk, and of the network's storage.
package network.mycelium.containers.provider.volume;
