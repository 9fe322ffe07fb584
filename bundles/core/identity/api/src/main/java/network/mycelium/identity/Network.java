package network.mycelium.identity;

import java.time.Instant;
import java.util.List;
import network.mycelium.libp2p.PeerId;

/// A network as its genesis document made it; none of this ever changes. Who speaks for it, its [Charters] say.
///
/// @param id SHA-256 of the genesis document, 64 lower-case hexadecimal digits
/// @param founders the operators of the first charter; [Charters#present] has the current ones
/// @param threshold how many operators had to sign a directive under the first charter
public record Network(String id, String name, Instant created, List<PeerId> founders, int threshold) {
    /// A network whose founders are not known.
    public Network(String id, String name, Instant created) {
        this(id, name, created, List.of(), 1);
    }
}
