package network.mycelium.itests.soak;

import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/// The writes that a workload has acknowledged. They are numbered from 1, in ascending order. Thread-safe.
final class Ledger {
    /// For each write, the host that has its only copy, if it is not replicated.
    private final NavigableMap<Long, OptionalInt> writes = new TreeMap<>();

    private long latest;
    private long count;

    synchronized void acknowledge(long number, OptionalInt onlyCopy) {
        writes.put(number, onlyCopy);
        latest = number;
        count++;
    }

    /// The number of the last acknowledged write, or 0.
    synchronized long latest() {
        return latest;
    }

    /// How many writes were ever acknowledged.
    synchronized long count() {
        return count;
    }

    /// Stops expecting the writes after a number that only one host had, because the test destroyed them.
    synchronized void writeOff(int host, long after) {
        writes.tailMap(after, false).values().removeIf(OptionalInt.of(host)::equals);
    }

    /// Stops expecting writes whose loss has been reported.
    synchronized void writeOff(Set<Long> numbers) {
        writes.keySet().removeAll(numbers);
    }

    /// The writes that were acknowledged before a read, and that it does not return.
    SortedSet<Long> missing(Callable<Set<Long>> read) throws Exception {
        SortedSet<Long> missing;
        synchronized (this) {
            missing = new TreeSet<>(writes.keySet());
        }
        missing.removeAll(read.call());
        return missing;
    }
}
