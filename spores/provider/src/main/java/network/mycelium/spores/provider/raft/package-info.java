/// Raft on a node. A [network.mycelium.spores.provider.raft.Group] gives the core its events and does what it asks for:
///
/// - [network.mycelium.support.driver.JournalWriter] writes to the node's log, on a thread of its own
/// - [network.mycelium.spores.provider.raft.Peers] speaks `/mycelium/raft/GROUP/1.0.0` with the other members
///
/// Bounds: each queue has one, named where it stands. A full queue to a peer drops messages, which Raft sends again; a
/// full queue of the group refuses clients.
package network.mycelium.spores.provider.raft;
