package network.mycelium.ipfs.replication;

/// How it stands with the content that the network keeps, as this node sees it.
///
/// @param roots that somebody wants to be kept
/// @param missing replicas that their classes ask for and that are not there
/// @param members that live and keep replicas
/// @param replicas that this node keeps for others
/// @param taken bytes of them
/// @param quota bytes that they may take
public record Overview(int roots, long missing, int members, int replicas, long taken, long quota) {}
