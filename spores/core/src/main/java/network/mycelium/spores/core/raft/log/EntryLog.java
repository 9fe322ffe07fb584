package network.mycelium.spores.core.raft.log;

import java.util.ArrayList;
import java.util.List;

/// The entries that a node holds, without a gap, and the term of the one before them.
public final class EntryLog {
    private final List<Entry> entries = new ArrayList<>();
    private long beforeIndex;
    private long beforeTerm;
    private long bytes;

    public EntryLog(Snapshot snapshot) {
        restore(snapshot);
    }

    public long first() {
        return beforeIndex + 1;
    }

    public long last() {
        return beforeIndex + entries.size();
    }

    public long lastTerm() {
        return term(last());
    }

    /// Whether this log is more up to date than one that ends with that entry (thesis, section 3.6.1).
    public boolean isAfter(long index, long term) {
        return lastTerm() > term || lastTerm() == term && last() > index;
    }

    /// Whether it is less up to date.
    public boolean isBefore(long index, long term) {
        return lastTerm() < term || lastTerm() == term && last() < index;
    }

    /// What the entries take in memory, about.
    public long bytes() {
        return bytes;
    }

    /// @return -1 if the entry is not known, or not any more
    public long term(long index) {
        if (index == beforeIndex) {
            return beforeTerm;
        }
        return index < beforeIndex || index > last() ? -1 : get(index).term();
    }

    public Entry get(long index) {
        return entries.get((int) (index - first()));
    }

    /// Adds an entry at the end, or in place of another one of its index, which goes with all that follow it.
    ///
    /// @return whether it was not there yet
    public boolean put(Entry entry) {
        if (entry.index() <= beforeIndex || term(entry.index()) == entry.term()) {
            return false;
        }
        if (entry.index() > last() + 1) {
            throw new IllegalStateException("entry " + entry.index() + " does not follow " + last());
        }
        for (Entry gone : entries.subList((int) (entry.index() - first()), entries.size())) {
            bytes -= gone.size();
        }
        entries.subList((int) (entry.index() - first()), entries.size()).clear();
        entries.add(entry);
        bytes += entry.size();
        return true;
    }

    /// Entries from an index on: at least one if there is one, and no more than so many bytes.
    public List<Entry> from(long index, int most) {
        long size = 0;
        int start = (int) (index - first());
        int end = start;
        while (end < entries.size() && (end == start || size + entries.get(end).size() <= most)) {
            size += entries.get(end++).size();
        }
        return List.copyOf(entries.subList(start, end));
    }

    /// The entries from one index to another, both included.
    public List<Entry> range(long from, long to) {
        return List.copyOf(entries.subList((int) (from - first()), (int) (to + 1 - first())));
    }

    /// The last index up to a given one at which the term is not above a given one. Where two logs differ there, they
    /// may agree here (thesis, section 3.5).
    public long agreement(long index, long term) {
        long at = Math.min(index, last());
        while (at > beforeIndex && term(at) > term) {
            at--;
        }
        return at;
    }

    /// Drops entries from the front.
    public void dropUpTo(long index) {
        if (index <= beforeIndex) {
            return;
        }
        beforeTerm = term(index);
        List<Entry> gone = entries.subList(0, (int) (index - beforeIndex));
        for (Entry entry : gone) {
            bytes -= entry.size();
        }
        gone.clear();
        beforeIndex = index;
    }

    /// Drops entries from the front, up to an index at most, until the log takes no more than so many bytes.
    public void shrink(long most, long index) {
        long last = beforeIndex;
        for (long left = bytes; left > most && last < index; ) {
            left -= get(++last).size();
        }
        dropUpTo(last);
    }

    /// Begins after a snapshot. What follows it stays if the entry of the snapshot is here.
    public void restore(Snapshot snapshot) {
        if (snapshot.index() > 0 && term(snapshot.index()) == snapshot.term()) {
            dropUpTo(snapshot.index());
            return;
        }
        entries.clear();
        bytes = 0;
        beforeIndex = snapshot.index();
        beforeTerm = snapshot.term();
    }
}
