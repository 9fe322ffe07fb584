package network.mycelium.spores;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.Transaction.Outcome;
import org.osgi.annotation.versioning.ProviderType;

/// The facts on which all nodes of a network agree: ordered keys, few and small. The primary spore keeps them, a
/// group of nodes of which more than half must live and hear each other. This service is on each node that has
/// the component, and finds the group by itself.
///
/// What is read is what the last writer wrote, whichever node it was. What is written is on the disks of more
/// than half of the group when a call returns, and was done once, however often it had to be sent. The revision
/// of the store grows by one with each transaction that changes something.
///
/// Begin your keys with your capability's name and a slash.
///
/// Thread-safe. Calls block for up to a minute while the group has a leader, and for about [#TIMEOUT] while it has
/// none; [#within] sets an exact limit. An interrupt ends a call, and stays set.
@ProviderType
public interface Coordination {
    /// How long a call waits for a group without a leader. Measured delays lengthen it.
    Duration TIMEOUT = Duration.ofSeconds(10);

    /// The same service with another time-out.
    Coordination within(Duration timeout);

    /// Keys as they were at one moment.
    ///
    /// @param keys in their order
    /// @param revision of the store; [#watch] continues from it
    /// @param more whether the range has further keys: ask from behind the last one
    /// @param age empty if nothing newer was there. Else how long ago the answering node last heard that it has
    ///     all
    record View(List<KeyValue> keys, long revision, boolean more, Optional<Duration> age) {}

    /// Reads what is newest.
    ///
    /// @param limit how many keys at most; fewer come where they are large
    /// @throws CoordinationException UNAVAILABLE without a majority; [#readStale] still answers
    View read(Range range, int limit) throws CoordinationException;

    /// Reads what the nearest node of the group has, also if it is cut off from the others. If none is reached,
    /// the answer is what this node read last of the same range.
    ///
    /// @throws CoordinationException UNAVAILABLE if it did not
    View readStale(Range range, int limit) throws CoordinationException;

    default Optional<KeyValue> get(String key) throws CoordinationException {
        return read(Range.of(key), 1).keys().stream().findFirst();
    }

    /// Does a transaction once. Puts of this service are not bound to a session: see [Session#commit].
    Outcome commit(Transaction transaction) throws CoordinationException;

    /// Sets a key, whatever it was.
    ///
    /// @return the revision of the new value
    default long put(String key, byte[] value) throws CoordinationException {
        return commit(Transaction.of(new Put(key, value, false))).revision();
    }

    /// Sets a key that is deleted after a time, unless it is written again before.
    ///
    /// @return the revision of the new value
    default long put(String key, byte[] value, Duration timeToLive) throws CoordinationException {
        return commit(Transaction.of(new Put(key, value, false), expiry(key, timeToLive)))
                .revision();
    }

    /// The operation that gives a key a time to live, from now on by the leader's clock. Add it to the transaction
    /// that puts the key. The key is deleted about a second after that time, or once the group has a leader again.
    ///
    /// @param timeToLive 1 s to 100 years
    /// @throws CoordinationException INVALID while a member of the group runs a version without this feature
    default Transaction.Operation expiry(String key, Duration timeToLive) throws CoordinationException {
        throw new CoordinationException(
                CoordinationException.Kind.INVALID, "this provider has no keys with a time to live");
    }

    /// Sets a key if nobody did meanwhile.
    ///
    /// @param modified the revision of the value that was seen; 0 if there was none
    /// @return whether it is set
    default boolean compareAndSet(String key, long modified, byte[] value) throws CoordinationException {
        return commit(Transaction.when(new Unchanged(key, modified)).then(new Put(key, value, false)))
                .held();
    }

    /// Deletes a key.
    ///
    /// @return whether it was there
    default boolean delete(String key) throws CoordinationException {
        return !commit(Transaction.when(new Unchanged(key, 0)).otherwise(new Delete(Range.of(key))))
                .held();
    }

    /// Tells the changes of a range from a revision on. To have all, read the range and watch from that view's
    /// revision.
    ///
    /// @param after the first changes are those after this revision
    Watch watch(Range range, long after);

    /// Opens a session. Close it when it is not needed any more.
    ///
    /// @param life how long it outlives this node when that dies or is cut off, about: 1 s to a day. In a slow
    ///     group, a shorter session is lengthened to at most 45 s
    Session open(Duration life) throws CoordinationException;

    /// Who holds a lock, or won an election. The key's value is what the holder said of itself, and its `created`
    /// revision is the holder's token.
    default Optional<KeyValue> holder(String name) throws CoordinationException {
        return Lock.holder(read(Lock.range(name), Integer.MAX_VALUE).keys());
    }
}
