package network.mycelium.ram.provider.session;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.mycelium.component.fence.Fencing;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.core.flow.Throttle;

/// What a session needs of its node.
///
/// @param fencing null while nobody grants fences
/// @param fenceTerm the configured term of a fence, which is equal on all nodes
/// @param between nodes that carry pieces for others now
/// @param throttle of guests that begin to be replicated; empty: that of the link's profile
public record SessionContext(
        Host host,
        Marks marks,
        Bonds bonds,
        Supplier<Fencing> fencing,
        Supplier<Duration> fenceTerm,
        Supplier<List<PeerId>> between,
        Supplier<Optional<Throttle>> throttle,
        LongSupplier failureTimeoutMicros) {}
