package network.mycelium.containers.core.mirror;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Which flushes a copy contains. Two copies are compared by it, whatever the record says about them.
///
/// @param since flushes of writers up to this version are not listed, and count as contained
/// @param writers the last flush of each writer that the copy descends from, the newest first
/// @param acknowledged the last flush that the copy knows to be acknowledged; the true one may be later
public record FlushHistory(long since, List<Position> writers, Position acknowledged) {
    public static final int MAX_WRITERS = 128;

    /// One flush of one writer.
    ///
    /// @param version of the record when the writer took over
    /// @param nonce random; a record that was restored from a backup gives a version out twice
    /// @param flush counts from 1
    public record Position(long version, long nonce, long flush) {
        /// Before all flushes.
        public static final Position NONE = new Position(0, 0, 0);

        static final Comparator<Position> ORDER =
                Comparator.comparingLong(Position::version).thenComparingLong(Position::flush);

        private boolean hasWriterOf(Position other) {
            return version == other.version && nonce == other.nonce;
        }

        private Position later(Position other) {
            return ORDER.compare(this, other) < 0 ? other : this;
        }
    }

    public FlushHistory {
        writers = List.copyOf(writers);
    }

    /// Of a copy whose writers up to a version did not count their flushes.
    public static FlushHistory unknown(long version) {
        return new FlushHistory(version, List.of(), Position.NONE);
    }

    /// The copy's last flush.
    public Position head() {
        return writers.isEmpty() ? Position.NONE : writers.getFirst();
    }

    boolean contains(Position position) {
        return position.version <= since
                || writers.stream().anyMatch(one -> one.hasWriterOf(position) && one.flush >= position.flush);
    }

    /// Whether this copy has all that another one knows to be acknowledged, so that it may replace that one.
    public boolean covers(FlushHistory other) {
        return contains(other.acknowledged);
    }

    /// As [#covers], but false if the other may have later flushes that nobody counted.
    boolean succeeds(FlushHistory other) {
        return covers(other) && other.since < head().version;
    }

    /// Whether this copy lacks acknowledged writes of another one, which continues it.
    public boolean isBehind(FlushHistory other) {
        return !covers(other) && other.covers(this);
    }

    /// Positions that are not later than the present ones have no effect.
    FlushHistory advance(Position flushed, Position nowAcknowledged) {
        List<Position> next = new ArrayList<>(writers);
        if (Position.ORDER.compare(head(), flushed) < 0) {
            next.removeIf(flushed::hasWriterOf);
            next.addFirst(flushed);
        }
        long first = next.size() > MAX_WRITERS ? next.removeLast().version : since;
        return new FlushHistory(first, next, acknowledged.later(nowAcknowledged));
    }
}
