package network.mycelium.ipfs.replication.placement;

import network.mycelium.libp2p.PeerId;

/// A living member that can keep replicas, as one node sees it.
///
/// @param trust from 0 to 1
/// @param free bytes that it has left for replicas; negative if it may not fetch content
/// @param full percent of its space for replicas that is taken
/// @param load CPU load in percent
/// @param region where it is, by its label; empty if it has none
/// @param sponsor who admitted it
/// @param tier 0 for a node that is always there, 1 for one that comes and goes, 2 for a client
public record Candidate(
        PeerId peer, double trust, long free, int full, int load, String region, PeerId sponsor, int tier) {
    public boolean acceptsReplicas() {
        return free >= 0;
    }
}
