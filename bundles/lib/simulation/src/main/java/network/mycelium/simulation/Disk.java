package network.mycelium.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A log of records on a machine's disk, with the promises of a node's log and the faults of a disk. A crash leaves
/// what
/// was synced, and of the rest the first so many records; the torn one is cut. Appends that come during a sync share
/// the next one.
///
/// @param <R> an immutable record
public final class Disk<R> {
    private static final long QUICKEST_SYNC = 100;
    private static final long SLOWEST_SYNC = 1_000;

    /// What can be wrong with a disk.
    public enum Fault {
        NONE,
        /// Nothing more can be written.
        FULL,
        /// What was written is not known to be there.
        SYNC_FAILS
    }

    /// A record that cannot be read.
    public static final class DamagedRecordException extends RuntimeException {
        private static final long serialVersionUID = 1;

        DamagedRecordException(long index) {
            super("the record " + index + " is damaged");
        }
    }

    private record Waiting(long upTo, Runnable synced, Consumer<String> failed) {}

    private final Simulation simulation;
    private final Machine machine;
    private final List<R> records = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private long first = 1;
    private long synced;
    private long damaged;
    private boolean syncing;
    private long slowness;
    private Fault fault = Fault.NONE;

    public Disk(Simulation simulation, Machine machine) {
        this.simulation = simulation;
        this.machine = machine;
        machine.attach(this);
    }

    private long last() {
        return first + records.size() - 1;
    }

    /// Index that the next record gets; the first one is 1.
    public long next() {
        return last() + 1;
    }

    /// Adds records and syncs them. One of the two is called later, unless the machine crashes before.
    ///
    /// @param done they are on the disk
    /// @param failed the disk failed, with its message: whether they are there is not known before the next start
    public void append(List<R> more, Runnable done, Consumer<String> failed) {
        records.addAll(more);
        waiting.add(new Waiting(last(), done, failed));
        sync();
    }

    private void sync() {
        if (syncing || waiting.isEmpty()) {
            return;
        }
        syncing = true;
        long upTo = last();
        long micros = QUICKEST_SYNC + simulation.random().nextLong(SLOWEST_SYNC - QUICKEST_SYNC) + slowness;
        machine.after(micros, () -> {
            syncing = false;
            List<Waiting> ended = waiting.stream().filter(w -> w.upTo() <= upTo).toList();
            waiting.removeAll(ended);
            if (fault == Fault.NONE) {
                synced = Math.max(synced, upTo);
                ended.forEach(w -> w.synced().run());
            } else {
                String why = fault == Fault.FULL ? "the disk is full" : "the disk does not sync";
                ended.forEach(w -> w.failed().accept(why));
            }
            sync();
        });
    }

    /// Drops the records before an index.
    public void truncateBefore(long index) {
        long end = Math.min(index, next());
        if (end > first) {
            records.subList(0, (int) (end - first)).clear();
            first = end;
        }
    }

    /// All records that are there, for a node that starts.
    ///
    /// @throws DamagedRecordException if one of them is damaged
    public List<R> read() {
        if (damaged >= first && damaged <= last()) {
            throw new DamagedRecordException(damaged);
        }
        return List.copyOf(records);
    }

    /// Flips a bit in one of the records, at random, if there is one.
    public void damage() {
        if (!records.isEmpty()) {
            damaged = first + simulation.random().nextInt(records.size());
        }
    }

    /// The disk is empty, as a new one in its place.
    public void wipe() {
        records.clear();
        first = 1;
        synced = 0;
        damaged = 0;
        fault = Fault.NONE;
    }

    public void fault(Fault now) {
        fault = now;
    }

    /// Makes each sync so much longer.
    public void slow(Duration longer) {
        slowness = longer.toNanos() / 1000;
    }

    /// The machine crashed.
    void lose() {
        syncing = false;
        waiting.clear();
        long unsafe = last() - Math.max(synced, first - 1);
        long kept = unsafe <= 0 ? 0 : simulation.random().nextLong(unsafe + 1);
        records.subList((int) (records.size() - Math.max(unsafe, 0) + kept), records.size())
                .clear();
        synced = last();
    }
}
