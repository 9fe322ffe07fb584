/// Delay-based congestion control above TCP, which keeps the queues of a slow uplink short.
package network.mycelium.libp2p.core.congestion;
