package network.mycelium.spores.core.raft;

/// How far a member's log is, as the leader knows it.
///
/// @param index the last entry that it has on its disk
/// @param silentMillis since its last response
/// @param stalledMillis since it last had the whole log, or got more of it
/// @param outdated whether it runs a version that does not report its log position
public record MemberProgress(String member, long index, long silentMillis, long stalledMillis, boolean outdated) {}
