/// Signs, verifies, queues and forwards packets. [PacketRouter] is the entry point.
package network.mycelium.mycorrhiza.core.packet;
