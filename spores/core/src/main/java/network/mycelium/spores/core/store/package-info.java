/// What the primary spore keeps: a [network.mycelium.spores.core.store.Store] is the state machine that Raft
/// replicates. Locks and elections are made of its transactions: [network.mycelium.spores.core.store.Election].
package network.mycelium.spores.core.store;
