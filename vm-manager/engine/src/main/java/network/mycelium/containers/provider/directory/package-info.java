/// Announces replicas in the service directory, and reads the announcements of other nodes.
package network.mycelium.containers.provider.directory;
