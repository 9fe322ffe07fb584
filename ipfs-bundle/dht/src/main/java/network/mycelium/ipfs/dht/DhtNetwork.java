package network.mycelium.ipfs.dht;

import java.util.Optional;
import java.util.function.Consumer;

/// The network and the clock of a [Dht]. Callbacks run later, and never beside another call to that `Dht`.
public interface DhtNetwork {
    /// A peer's response.
    ///
    /// @param from the peer, with the addresses under which others should look for it
    record Response(Contact from, DhtMessage message) {}

    /// Sends a request. The callback runs exactly once, with nothing after a failure or timeout.
    void send(Contact to, DhtMessage request, Consumer<Optional<Response>> callback);

    void after(long millis, Runnable task);

    /// Monotonic milliseconds.
    long now();
}
