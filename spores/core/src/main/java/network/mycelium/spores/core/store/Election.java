package network.mycelium.spores.core.store;

import java.util.List;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;

/// A lock, or an election: sessions form a queue, and the first one holds it. A session that ends leaves the queue.
///
/// The holder's `created` revision is its fencing token: it grows from holder to holder.
///
/// A place in the queue is a system key, so writes to ordinary keys never touch it. Each place has a mirror in
/// [Lock#range], where earlier versions and watchers look for it. Earlier versions also queue there.
///
/// @param name of the lock
public record Election(String name) {
    private static final String SEPARATOR = "/\0";

    private String mirror(long session) {
        return name + SEPARATOR + session;
    }

    private String place(long session) {
        return SystemKeys.LOCKS + mirror(session);
    }

    /// Where the queue is: the places, and those of earlier versions. Filter the keys with [#isQueued].
    public List<Range> ranges() {
        return List.of(Range.prefix(SystemKeys.LOCKS + name + SEPARATOR), new Range(name + "/0", name + "/:"));
    }

    /// Whether a key is a place in the queue of this lock, and not of one with a longer name.
    public boolean isQueued(KeyValue key) {
        return key.session() != 0
                && (key.key().equals(place(key.session())) || key.key().equals(name + "/" + key.session()));
    }

    /// Whether a key is the place or the mirror of a session, in any lock.
    public static boolean belongsTo(String key, long session) {
        return session != 0 && key.endsWith(SEPARATOR + session);
    }

    /// Whether a key has the form of a mirror, for a deleted key whose session is not known.
    public static boolean isMirror(String key) {
        return key.contains(SEPARATOR);
    }

    /// The lock of a place.
    public static Election of(KeyValue place) {
        int end = place.key().length() - (SEPARATOR + place.session()).length();
        return new Election(place.key().substring(SystemKeys.LOCKS.length(), end));
    }

    /// Joins the queue at its end. The conditions fail if the session is in it already.
    ///
    /// @param value that others see, such as the holder's address
    public Transaction join(long session, byte[] value) {
        return Transaction.when(new Unchanged(place(session), 0))
                .then(new Put(place(session), value, true), new Put(mirror(session), value, true));
    }

    /// Leaves the queue, unless the session has joined it again since.
    ///
    /// @param joined the revision at which it did
    public Transaction leave(long session, long joined) {
        return Transaction.when(new Unchanged(place(session), joined))
                .then(new Delete(Range.of(place(session))), new Delete(Range.of(mirror(session))));
    }
}
