/// VCDIFF (RFC 3284) with the default code table and without secondary compression.
package network.mycelium.repository.delta.vcdiff;
