package network.mycelium.ipfs.replication.list;

import java.util.List;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.PeerId;

/// A pin in a member's page: its own, or one that it inherited from departed members.
///
/// @param bytes of all its blocks
/// @param since the sequence of the page in which the member last pinned it; 0 if it is inherited, or from an old node
/// @param inherited whose pins it continues; empty for the member's own pin
public record Wanted(StorageClass storage, long bytes, long since, List<Origin> inherited) {
    /// One act of pinning. A member that pins a root again has another origin, which no earlier [Unpin] matches.
    public record Origin(PeerId owner, long since) {}

    public Wanted {
        inherited = List.copyOf(inherited);
    }

    public Wanted(StorageClass storage, long bytes) {
        this(storage, bytes, 0, List.of());
    }

    public boolean isInherited() {
        return !inherited.isEmpty();
    }

    /// The pins that this entry stands for in the page of a signer.
    public List<Origin> origins(PeerId signer) {
        return isInherited() ? inherited : List.of(new Origin(signer, since));
    }

    Wanted from(List<Origin> origins) {
        return new Wanted(storage, bytes, 0, origins);
    }
}
