/// What a replica's entry in the service directory consists of.
package network.mycelium.containers.provider.directory.entry;
