package network.mycelium.spores;

import java.time.Duration;
import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// Changes of a range of keys, each once and in order, whichever node tells them. Nothing is kept for a watch that
/// nobody asks, so it needs no end.
///
/// Threading: one thread at a time.
@ProviderType
public interface Watch {
    /// Waits for the next changes. Those of one transaction are never divided.
    ///
    /// @return nothing if there were none in this time
    /// @throws CoordinationException COMPACTED if some changes are forgotten: read the range, and watch from there.
    ///     UNAVAILABLE if the group is not reached: ask again, and nothing is missed
    List<Event> next(Duration timeout) throws CoordinationException;

    /// Up to which revision all was told.
    long revision();
}
