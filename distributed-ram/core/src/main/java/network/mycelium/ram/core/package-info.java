/// The pure part of distributed RAM. [network.mycelium.ram.core.epoch] has the protocol, and
/// [network.mycelium.ram.core.pair] decides on failover.
///
/// Nothing here knows a clock, a thread, a disk or a socket: it is told what happens.
package network.mycelium.ram.core;
