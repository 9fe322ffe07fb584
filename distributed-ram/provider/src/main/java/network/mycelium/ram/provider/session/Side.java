package network.mycelium.ram.provider.session;

import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Ask;

/// One side of a session. Thread-safe.
public interface Side extends AutoCloseable {
    PeerId other();

    /// The other side asks.
    Optional<Answer> asked(Ask ask);

    /// Whether nothing more will come of it.
    boolean isOver();

    @Override
    void close();
}
