package network.mycelium.ipfs.gateway.web;

import java.time.Duration;
import java.util.Set;
import network.mycelium.libp2p.multiformats.Multihash;

/// What a gateway gives.
///
/// @param patience the timeout for fetching a block; zero serves only local blocks
/// @param memory bytes for small blocks that many ask for
/// @param entries of a directory that its page shows at most
/// @param refused hashes of blocks that are given to nobody, also as a part of something else
/// @param sites the host names of web sites
public record GatewaySettings(Duration patience, long memory, int entries, Set<Multihash> refused, SiteSettings sites) {
    public static final GatewaySettings DEFAULT =
            new GatewaySettings(Duration.ofSeconds(30), 8 << 20, 10_000, Set.of());

    public GatewaySettings {
        refused = Set.copyOf(refused);
        if (patience.isNegative() || memory < 0 || entries < 1) {
            throw new IllegalArgumentException(
                    "Invalid gateway settings: timeout %s, cache of %d bytes, %d directory entries"
                            .formatted(patience, memory, entries));
        }
    }

    /// For a path gateway alone.
    public GatewaySettings(Duration patience, long memory, int entries, Set<Multihash> refused) {
        this(patience, memory, entries, refused, SiteSettings.NONE);
    }
}
