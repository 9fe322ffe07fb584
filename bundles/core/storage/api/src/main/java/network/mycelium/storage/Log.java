package network.mycelium.storage;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.osgi.annotation.versioning.ProviderType;

/// A log of records on the disk, for what must survive before it is acknowledged: a record has an index, the next
/// one is one more. Records are added at the end, read from any index, and dropped from either end.
///
/// After a crash or a power cut all that was acknowledged is there; what was being written may be there as far as
/// it went, without a gap. Records that are damaged are never passed over: see [#damage()] and [#read].
///
/// Thread-safe. Threads that append at the same time share one sync. Each call blocks for the
/// disk; an interrupt ends none of them and stays set.
@ProviderType
public interface Log {
    /// The largest record, and the most that one [#append(List)] takes, in bytes.
    int MAX_APPEND = 16 << 20;

    /// How a log is opened.
    ///
    /// @param quota the bytes that its files may take; an operator's own quota goes before it
    /// @param inBackups whether backups of the node have it: not if old records would be wrong, as votes are
    record Options(long quota, boolean inBackups) {
        public static final Options DEFAULT = new Options(1L << 30);

        public Options {
            if (quota < 1 << 20) {
                throw new IllegalArgumentException("the quota of a log is at least 1 MiB, not " + quota + " bytes");
            }
        }

        /// One that comes back from backups.
        public Options(long quota) {
            this(quota, true);
        }
    }

    /// Index of the first record that is kept, or of the next one if none is. A new log begins with 1.
    long first();

    /// Index that the next record gets.
    long next();

    /// Adds one record; it is on the disk when this returns.
    ///
    /// @return its index
    /// @throws StorageFullException at the quota or with a full disk; nothing was added
    /// @throws StorageException if the disk failed, or the end of the log is damaged; the message says what to do
    long append(byte[] record);

    /// Adds records one after the other with one sync; all are on the disk when this returns. Where power is cut
    /// before, the first of them may be there without the others.
    ///
    /// @param records at least one; they must not be changed before this returns
    /// @return the index of the first of them
    /// @throws StorageException as for one record; none was added
    long append(List<byte[]> records);

    /// Reads consecutive records from an index, until their total size reaches a limit: at least one if there is one,
    /// none at [#next()]. Returned records are on the disk. The result ends before a damaged record; the caller can
    /// request later records by their index.
    ///
    /// @throws DamagedException if the record at this index is damaged
    /// @throws IndexOutOfBoundsException before [#first()] or beyond [#next()]
    List<byte[]> read(long from, int bytes);

    /// The records that the log has now, the oldest first. They are read as the stream is consumed, which throws a
    /// [DamagedException] when it reaches a damaged one.
    ///
    /// @since 1.5
    default Stream<byte[]> records() {
        long end = next();
        var index = new AtomicLong(first());
        return Stream.generate(index::get)
                .takeWhile(from -> from < Math.min(end, next()))
                .map(from -> {
                    List<byte[]> batch = read(from, 1 << 20);
                    index.addAndGet(batch.size());
                    return batch.subList(0, (int) Math.min(batch.size(), end - from));
                })
                .flatMap(List::stream);
    }

    /// Drops the records before an index, which becomes [#first()]. An index beyond the end empties the log, which then
    /// continues from that index, as after installing a snapshot. The change is on the disk when this returns.
    /// Space is freed in whole files.
    ///
    /// @throws StorageException if the disk failed: records before the index may be gone, those from it on are
    ///     there
    void truncateBefore(long index);

    /// Drops the record at an index and all after it; the next one gets this index. It is on the disk when this
    /// returns. It is also how to give up a damaged end.
    ///
    /// @throws StorageException if the disk failed: a part of those from the index on may be gone, from the end
    /// @throws IndexOutOfBoundsException before [#first()] or beyond [#next()]
    void truncateFrom(long index);

    /// The damage that was met so far: the newest file is looked through when the log is opened, another one when
    /// something of it is read first.
    List<Damage> damage();

    /// Reads all, and tells the damage that there is.
    List<Damage> scrub();

    /// Records that cannot be read.
    ///
    /// @param first index of the first
    /// @param last index of the last, as far as is known
    /// @param what file, bytes and kind of damage, for people
    record Damage(long first, long last, String what) {}

    /// The bytes that the files take.
    long bytes();

    /// The bytes that they may take.
    long quota();
}
