package network.mycelium.ram.provider.memory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.ram.core.message.Content.Run;

/// Spares a guest the page faults of ranges that it writes in every checkpoint. Such a range stays unprotected and
/// counts as dirty for some checkpoints, and is then tracked again. One thread at a time.
final class HotPages {
    /// The checkpoints for which a range stays unprotected. One that has cooled is sent so often in vain.
    static final int UNTRACKED = 12;

    /// Each hot range costs a system call, which only many saved faults are worth.
    static final long MIN_BYTES = 32L * DirtyPages.PAGE;

    /// Finds the dirty pages between two offsets, in order, and protects them again.
    interface Scanner {
        List<Run> scan(long from, long to) throws IOException;
    }

    private final long bytes;
    private final Scanner scanner;
    private List<Run> previous = List.of();
    private List<Run> hot = List.of();
    private int untracked;

    HotPages(long bytes, Scanner scanner) {
        this.bytes = bytes;
        this.scanner = scanner;
    }

    /// See [DirtyPages#take]. It tracks all memory again.
    List<Run> takeExactly() throws IOException {
        hot = List.of();
        previous = List.of();
        return scanner.scan(0, bytes);
    }

    /// See [DirtyPages#takeForCheckpoint].
    List<Run> take() throws IOException {
        if (hot.isEmpty() || untracked++ == UNTRACKED) {
            List<Run> dirty = scanner.scan(0, bytes);
            // Unprotected ranges read as dirty, so this scan says nothing about them. The next one does.
            hot = hot.isEmpty() ? common(previous, dirty) : List.of();
            previous = dirty;
            untracked = 0;
            return dirty;
        }
        List<Run> dirty = new ArrayList<>();
        long at = 0;
        for (Run range : hot) {
            dirty.addAll(scanner.scan(at, range.offset()));
            dirty.add(range);
            at = end(range);
        }
        dirty.addAll(scanner.scan(at, bytes));
        return dirty;
    }

    /// The large ranges that are in both ordered lists.
    private static List<Run> common(List<Run> first, List<Run> second) {
        List<Run> both = new ArrayList<>();
        for (int i = 0, j = 0; i < first.size() && j < second.size(); ) {
            long from = Math.max(first.get(i).offset(), second.get(j).offset());
            long to = Math.min(end(first.get(i)), end(second.get(j)));
            if (to - from >= MIN_BYTES) {
                both.add(new Run(from, to - from));
            }
            if (end(first.get(i)) == to) {
                i++;
            } else {
                j++;
            }
        }
        return both;
    }

    private static long end(Run run) {
        return run.offset() + run.length();
    }
}
