/// Packs announcements into a record of the size that earlier versions accept.
package network.mycelium.containers.provider.directory.compat;
