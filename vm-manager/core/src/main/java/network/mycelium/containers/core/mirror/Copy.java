package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// One node's copy of a volume. Only the session that was opened last can use it. Thread-safe.
///
/// Each extent has a stamp, which is a hash of the writes that it got. Extents with equal stamps are equal, so a
/// rebuild reads only the others. The stamp 0 means zeros. Stamps are lost in a crash; content hashes then decide.
public final class Copy {
    /// The most stamps in one reply.
    public static final int MAX_STAMPS = 8192;

    private static final Optional<Reply> DONE = Optional.of(new Reply.Done());
    private static final Optional<Reply> REJECTED = Optional.of(new Reply.Rejected());

    private final CopyStorage storage;
    private final RandomGenerator random;
    private final int extentBytes;
    /// The kernel reports a failed write to one sync only, so they do not overlap. Taken before the lock of this.
    private final Object syncing = new Object();

    private long[] stamps;
    private volatile Session current;
    private volatile boolean hasCaughtUp;

    /// @param saved what [#close] returned, if nothing was written since
    public Copy(CopyStorage storage, Optional<long[]> saved, RandomGenerator random) throws IOException {
        this.storage = storage;
        this.random = random;
        this.extentBytes = storage.extentBytes();
        this.stamps = saved.filter(all -> all.length == extents()).orElse(null);
        if (stamps == null) {
            stamps = new long[extents()];
            for (long at = storage.nextData(0); at < storage.bytes(); ) {
                int extent = (int) (at / extentBytes);
                stamps[extent] = random.nextLong();
                at = storage.nextData(offset(extent + 1));
            }
        }
    }

    int extents() {
        return (int) (storage.bytes() / extentBytes);
    }

    FlushHistory history() {
        return storage.history();
    }

    int extentBytes() {
        return extentBytes;
    }

    private long offset(int extent) {
        return (long) extent * extentBytes;
    }

    /// For one connection, or for the writer on this node. Its first request is an [Request.Open].
    public Session session() {
        return new Session();
    }

    /// Ends the present session, and syncs.
    ///
    /// @return the stamps
    public long[] close() throws IOException {
        synchronized (this) {
            current = null;
        }
        sync();
        return stamps(0, extents());
    }

    private void sync() throws IOException {
        synchronized (syncing) {
            try {
                storage.sync();
            } catch (IOException e) {
                forgetStamps();
                throw e;
            }
        }
    }

    /// Any write since the last sync may be lost.
    private synchronized void forgetStamps() {
        current = null;
        Arrays.setAll(stamps, _ -> random.nextLong());
    }

    synchronized long[] stamps(int first, int count) {
        return Arrays.copyOfRange(stamps, first, first + count);
    }

    /// Whether a writer has brought it up to date since it was opened. Its disk was not restored from a snapshot then.
    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    public synchronized long stamp(int extent) {
        return stamps[extent];
    }

    /// Runs an action unless an extent was changed since it had a stamp. No write happens meanwhile.
    public synchronized void ifUnchanged(int extent, long stamp, Runnable action) {
        if (stamps[extent] == stamp) {
            action.run();
        }
    }

    /// @return empty while the extent awaits a repair
    synchronized Optional<Request> check(int extent) throws IOException {
        byte[] data = content(extent);
        return storage.isUsable(extent, data)
                ? Optional.of(new Request.Check(extent, stamps[extent], hash(data)))
                : Optional.empty();
    }

    /// @return empty while the extent awaits a repair
    synchronized Optional<Request> extent(int extent) throws IOException {
        byte[] data = stamps[extent] == 0 ? new byte[0] : content(extent);
        if (data.length > 0 && !storage.isUsable(extent, data)) {
            return Optional.empty();
        }
        boolean isZero =
                data.length == 0 || (data[0] == 0 && Arrays.equals(data, 1, extentBytes, data, 0, extentBytes - 1));
        return Optional.of(new Request.Extent(extent, stamps[extent], isZero ? new byte[0] : data));
    }

    private byte[] content(int extent) throws IOException {
        byte[] data = new byte[extentBytes];
        storage.read(offset(extent), ByteBuffer.wrap(data));
        return data;
    }

    private static byte[] hash(byte[] data) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(data);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    private interface Change {
        void make() throws IOException;
    }

    /// A failed change may be partly done, so its extents get stamps that no other copy has.
    private void change(long offset, long length, long nonce, Change change) throws IOException {
        requireRange(offset, length, storage.bytes());
        long salt = random.nextLong();
        try {
            change.make();
            salt = nonce;
        } finally {
            for (int extent = (int) (offset / extentBytes); offset(extent) < offset + length; extent++) {
                stamps[extent] = mix(stamps[extent] ^ salt);
            }
        }
    }

    /// The finalizer of SplitMix64. It is a bijection, so stamps that differ stay different.
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private static void requireRange(long first, long count, long size) throws IOException {
        if (first < 0 || count < 0 || first > size - count) {
            throw new IOException("%d from %d are outside the volume, which has %d".formatted(count, first, size));
        }
    }

    private void replace(Request.Extent extent) throws IOException {
        long offset = offset(extent.extent());
        if (extent.data().length == 0) {
            change(offset, extentBytes, 0, () -> storage.zero(offset, extentBytes));
        } else if (extent.data().length == extentBytes) {
            change(offset, extentBytes, 0, () -> storage.write(offset, ByteBuffer.wrap(extent.data())));
        } else {
            throw new IOException("an extent has %d bytes, not %d".formatted(extentBytes, extent.data().length));
        }
        stamps[extent.extent()] = extent.stamp();
    }

    /// The requests of one writer.
    public final class Session {
        private Session() {}

        /// @return empty for a request that has no reply
        /// @throws IOException if the disk fails, the request is invalid or the session has ended; it
        /// is then over
        public Optional<Reply> apply(Request request) throws IOException {
            boolean syncs = (request instanceof Request.Flush flush && flush.durable())
                    || (request instanceof Request.Open open && open.completeness() == Request.Completeness.COMPLETE);
            if (request instanceof Request.Flush flush) {
                advance(flush);
            }
            if (syncs) {
                requireCurrent();
                sync();
            }
            synchronized (Copy.this) {
                if (syncs || !(request instanceof Request.Open)) {
                    requireCurrent();
                }
                return request instanceof Request.Open open ? open(open) : run(request);
            }
        }

        /// A history that outlasts a power cut without its writes is harmless: that flush was not acknowledged.
        private void advance(Request.Flush flush) throws IOException {
            synchronized (Copy.this) {
                requireCurrent();
                FlushHistory next = storage.history().advance(flush.position(), flush.acknowledged());
                if (!next.equals(storage.history())) {
                    storage.advance(next);
                    hasCaughtUp = true;
                }
            }
        }

        private void requireCurrent() throws IOException {
            if (current != this) {
                throw new IOException("the copy was closed, or opened by a newer connection");
            }
        }

        private Optional<Reply> open(Request.Open open) throws IOException {
            CopyState state = storage.state();
            if (!state.admits(open)) {
                return REJECTED;
            }
            if (open.bytes() <= 0 || open.bytes() % extentBytes != 0) {
                throw new IOException("invalid volume size " + open.bytes());
            }
            FlushHistory own = storage.history();
            FlushHistory theirs = open.history().orElse(FlushHistory.unknown(open.version()));
            if (state.complete() && !theirs.covers(own)) {
                if (theirs.isBehind(own)) {
                    return Optional.of(new Reply.Newer());
                }
                throw new IOException("its copy has acknowledged writes that the writer lacks");
            }
            current = this;
            if (open.bytes() > storage.bytes()) {
                storage.grow(open.bytes());
                stamps = Arrays.copyOf(stamps, extents());
            }
            boolean complete = switch (open.completeness()) {
                // A copy whose disk went back in time is no image of the volume while it catches up.
                case UNCHANGED -> state.complete() && own.covers(theirs);
                case INCOMPLETE -> false;
                case COMPLETE -> true;
            };
            boolean joins = open.completeness() == Request.Completeness.COMPLETE;
            FlushHistory rest = theirs.covers(own) ? own : FlushHistory.unknown(0);
            storage.state(
                    new CopyState(open.version(), open.writer(), open.serial(), complete),
                    joins || open.history().isEmpty() ? theirs : rest);
            hasCaughtUp |= joins;
            return DONE;
        }

        private Optional<Reply> run(Request request) throws IOException {
            switch (request) {
                case Request.Write(long offset, byte[] data, long nonce) -> {
                    change(offset, data.length, nonce, () -> storage.write(offset, ByteBuffer.wrap(data)));
                    return Optional.empty();
                }
                case Request.Zero(long offset, long length, long nonce) -> {
                    change(offset, length, nonce, () -> storage.zero(offset, length));
                    return Optional.empty();
                }
                case Request.ListStamps(int first, int count) -> {
                    requireRange(0, count, MAX_STAMPS);
                    requireRange(first, count, extents());
                    return Optional.of(new Reply.Stamps(stamps(first, count)));
                }
                case Request.Check(int extent, long stamp, byte[] hash) -> {
                    requireRange(extent, 1, extents());
                    if (!Arrays.equals(hash, hash(content(extent)))) {
                        return Optional.of(new Reply.Differs());
                    }
                    stamps[extent] = stamp;
                }
                case Request.Extent extent -> replace(extent);
                case Request.Flush _, Request.Open _ -> {}
                case Request.Query _ -> throw new IOException("a query must be the first request of its stream");
            }
            return DONE;
        }

        /// @throws IOException also if another session was opened, which may have overwritten the range
        public void read(long offset, ByteBuffer into) throws IOException {
            requireRange(offset, into.remaining(), storage.bytes());
            storage.read(offset, into);
            requireCurrent();
        }
    }
}
