package network.mycelium.storage;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// One value on the disk: the last record of a log, which is open only during a call. Damage means what it does for a
/// [StateLog]. Thread-safe.
///
/// @since 1.5
public final class SavedValue {
    private static final System.Logger LOG = System.getLogger(SavedValue.class.getName());
    private static final long QUOTA = 4L * Log.MAX_APPEND;

    private final Stores stores;
    private final String name;
    private final Log.Options options;
    private volatile String problem = "";
    /// The disk failed during the read, so a value that the caller has not seen may be intact.
    private boolean unread;

    /// With a quota that fits the largest record.
    ///
    /// @param name as for [Stores#log]
    public SavedValue(Stores stores, String name, boolean inBackups) {
        this(stores, name, new Log.Options(QUOTA, inBackups));
    }

    /// @param name as for [Stores#log]
    public SavedValue(Stores stores, String name, Log.Options options) {
        this.stores = stores;
        this.name = name;
        this.options = options;
    }

    /// Empty if nothing was saved, or if there is a [#problem].
    ///
    /// @param decoder throws an `IllegalArgumentException` for invalid bytes
    public synchronized <T> Optional<T> read(Function<byte[], T> decoder) {
        unread = false;
        try {
            Log log = stores.log(name, options);
            log.damage().forEach(damage -> failed(damage.what()));
            return log.first() == log.next()
                    ? Optional.empty()
                    : Optional.of(decoder.apply(log.read(log.next() - 1, 1).getFirst()));
        } catch (DamagedException | IllegalArgumentException e) {
            failed(e.getMessage());
            return Optional.empty();
        } catch (StorageException e) {
            unread = true;
            failed(e.getMessage());
            return Optional.empty();
        } finally {
            stores.close(name);
        }
    }

    private void failed(String why) {
        problem = "the store %s cannot be read: %s".formatted(name, why);
        LOG.log(Level.WARNING, problem);
    }

    /// @throws StorageException if the disk is full or has failed; the earlier value then stays. A value that is in
    ///     backups is also kept if the disk failed when it was read
    public synchronized void write(byte[] value) {
        if (unread && options.inBackups()) {
            throw new StorageException(
                    "Nothing was changed, because %s. Check the disk, then restart the node.".formatted(problem), null);
        }
        try {
            new StateLog(stores, name, options).compact(Stream.of(value));
            problem = "";
        } finally {
            stores.close(name);
        }
    }

    /// Why the saved value could not be read. The next write ends it.
    public Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }
}
