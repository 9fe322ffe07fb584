package network.mycelium.support.deadline;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.support.deadline.LoadAdjustedClock.Usage;

/// Reads from Linux how long the threads of this process ran, and how long they waited for a CPU. The wait includes
/// the time in which a cgroup's quota was used up. Not thread-safe.
final class SchedulerStatistics {
    private static final Usage NONE = new Usage(0, 0);

    private final File tasks;
    /// The totals by thread at the last call.
    private Map<String, Usage> before = Map.of();

    SchedulerStatistics() {
        this(new File("/proc/self/task"));
    }

    SchedulerStatistics(File tasks) {
        this.tasks = tasks;
    }

    /// @return empty at the first call, and on a system without these statistics
    Optional<Usage> sinceLastCall() {
        String[] threads = tasks.list();
        Map<String, Usage> totals = new HashMap<>();
        long running = 0;
        long waiting = 0;
        for (String thread : threads == null ? new String[0] : threads) {
            Usage total = read(thread).orElse(null);
            if (total != null) {
                Usage last = before.getOrDefault(thread, NONE);
                running += Math.max(0, total.running() - last.running());
                waiting += Math.max(0, total.waiting() - last.waiting());
                totals.put(thread, total);
            }
        }
        boolean known = !before.isEmpty();
        before = totals;
        return known ? Optional.of(new Usage(running, waiting)) : Optional.empty();
    }

    private Optional<Usage> read(String thread) {
        // A stream, because an interrupt would close a channel.
        try (var in = new FileInputStream(new File(tasks, thread + "/schedstat"))) {
            String[] fields = new String(in.readNBytes(64), StandardCharsets.US_ASCII).split(" ", 3);
            return fields.length < 3
                    ? Optional.empty()
                    : Optional.of(new Usage(Long.parseLong(fields[0]), Long.parseLong(fields[1])));
        } catch (IOException e) {
            // The thread has ended, or the kernel keeps no statistics.
            return Optional.empty();
        }
    }
}
