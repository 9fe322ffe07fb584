package network.mycelium.spores;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import network.mycelium.spores.Transaction.Outcome;
import org.osgi.annotation.versioning.ProviderType;

/// The life of a client, as all nodes see it: keys, locks and elections that are bound to it end with it. It is renewed
/// until it is closed. If this node is cut off for longer than the session's life, the session ends.
///
/// Thread-safe; calls block as those of [Coordination].
@ProviderType
public interface Session extends AutoCloseable {
    /// By which [KeyValue#session()] names it.
    long id();

    /// For how long it lives at least if it is not renewed any more, by a clock that nobody sets; zero once it has
    /// ended. Who holds a lock stops in time by this.
    Duration left();

    /// Completes when it has ended, or may have, on a thread that may be blocked.
    CompletionStage<Void> ended();

    /// Does a transaction once. Keys that it puts as bound end with this session.
    ///
    /// @throws CoordinationException SESSION_ENDED if it did
    Outcome commit(Transaction transaction) throws CoordinationException;

    /// Takes a lock, or wins an election, which is the same: who asks first has it first, then the next.
    ///
    /// @param name the same on all nodes
    /// @param value what others are told of the holder, such as its address
    /// @param timeout how long to wait for earlier holders; a session has at most one request for each name
    /// @throws CoordinationException HELD if others have it for longer than that; this session waits no more then
    Lock lock(String name, byte[] value, Duration timeout) throws CoordinationException;

    /// Ends it with all that is bound to it. If the group is not reached, the session ends there by its time. Closing
    /// twice does nothing.
    @Override
    void close();
}
