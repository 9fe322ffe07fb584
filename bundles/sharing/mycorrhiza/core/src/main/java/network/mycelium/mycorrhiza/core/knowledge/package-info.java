/// The payloads of the built-in packet types, and the knowledge records that they carry.
package network.mycelium.mycorrhiza.core.knowledge;
