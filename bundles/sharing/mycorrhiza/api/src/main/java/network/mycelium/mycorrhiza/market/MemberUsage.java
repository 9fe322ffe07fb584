package network.mycelium.mycorrhiza.market;

import java.time.Duration;
import network.mycelium.libp2p.PeerId;

/// What a member gave and used, by the receipts that both sides signed.
///
/// @param share its dominant share of recent use, 0 to 1; the smallest share is served first
public record MemberUsage(PeerId member, Duration gave, Duration used, double share) {}
