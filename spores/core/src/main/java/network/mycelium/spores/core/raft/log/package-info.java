/// What a Raft member stores: entries, snapshots and ballots, and the state that a restart recovers from them.
package network.mycelium.spores.core.raft.log;
