package network.mycelium.support.deadline;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The timeout of a helper program. It starts again if the program or its children have used CPU time, so that a
/// program on a slow host is not taken for one that hangs.
///
/// @param progress a further count that changes while the program works, such as the bytes that it waits for
public record ProcessTimeout(Duration timeout, LongSupplier progress) {
    /// An endless loop uses CPU time too.
    private static final int MAX_RENEWALS = 10;

    public ProcessTimeout(Duration timeout) {
        this(timeout, () -> 0);
    }

    /// Waits for a condition that the process brings about.
    ///
    /// @return whether the condition holds
    public boolean await(ProcessHandle process, ProgressDeadline.Wait wait) throws InterruptedException {
        return await(() -> cpuTime(process), wait);
    }

    /// The CPU time is read only when a timeout has passed, because finding the children reads all processes.
    boolean await(LongSupplier cpuTime, ProgressDeadline.Wait wait) throws InterruptedException {
        long seen = 0;
        for (int renewals = 0; !ProgressDeadline.watching(timeout, progress).await(wait); renewals++) {
            long used = cpuTime.getAsLong();
            if (used == seen || renewals == MAX_RENEWALS) {
                return false;
            }
            seen = used;
        }
        return true;
    }

    /// Kills the process if it times out, for a caller that blocks on its output. Returns at once.
    ///
    /// @return whether it was killed
    public BooleanSupplier enforce(Process process) {
        var killed = new AtomicBoolean();
        Thread.ofVirtual().name("process-timeout").start(() -> {
            try {
                if (!await(process.toHandle(), process::waitFor)) {
                    killed.set(true);
                    process.destroyForcibly();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        return killed::get;
    }

    private static long cpuTime(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants())
                .flatMap(one -> one.info().totalCpuDuration().stream())
                .mapToLong(Duration::toMillis)
                .sum();
    }
}
