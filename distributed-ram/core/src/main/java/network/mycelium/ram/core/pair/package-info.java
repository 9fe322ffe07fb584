/// Decides which of the two nodes of a replicated guest continues when the other is unreachable:
/// [network.mycelium.ram.core.pair.Pair].
package network.mycelium.ram.core.pair;
