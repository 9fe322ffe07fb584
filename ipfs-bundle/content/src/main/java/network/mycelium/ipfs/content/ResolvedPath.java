package network.mycelium.ipfs.content;

import java.util.List;
import network.mycelium.libp2p.multiformats.Cid;

/// Where a path ends.
///
/// @param cid the block
/// @param within the fields and items that lead to a part of it; empty for the whole block
public record ResolvedPath(Cid cid, List<String> within) {
    public ResolvedPath {
        within = List.copyOf(within);
    }
}
