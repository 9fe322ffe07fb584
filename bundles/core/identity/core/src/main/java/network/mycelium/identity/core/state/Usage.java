package network.mycelium.identity.core.state;

import java.util.Optional;
import network.mycelium.identity.core.wire.Key;

/// How much of one quota is in use. Tombstones count until they are compacted.
///
/// @param operator whose quota it is; empty for the quota of the kinds that take several signatures
/// @param kinds `member`, `renewal`, `compaction`, or `other` for all remaining kinds together
/// @param objects registers
public record Usage(Optional<Key> operator, String kinds, int objects, int maxObjects, long bytes, long maxBytes) {}
