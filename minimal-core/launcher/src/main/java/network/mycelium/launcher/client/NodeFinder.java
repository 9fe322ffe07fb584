package network.mycelium.launcher.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;
import network.mycelium.support.deadline.ProgressDeadline;

/// Finds the running node of a home for those who have something to say to it. One whose process lives and does not
/// take commands is on its way up, as after `node restart`, or on its way down: it is waited for.
final class NodeFinder {
    /// For a process that makes no progress.
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Duration BETWEEN = Duration.ofMillis(100);

    /// Each such amount of CPU time is progress. An idle node uses less within the timeout.
    private static final Duration CPU_STEP = Duration.ofMillis(200);

    /// An endless loop also uses CPU time.
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /// One try to reach the node.
    interface Attempt<T> {
        /// @throws LaunchException if it cannot be reached now
        T reach() throws LaunchException;
    }

    private NodeFinder() {}

    /// @param patience for how long a process that takes no commands and makes no progress is waited for
    /// @throws LaunchException of the last attempt if there is no node; another one if there is, and it takes no
    ///     commands for so long
    static <T> T find(Path home, Duration patience, Attempt<T> attempt) throws LaunchException {
        return find(home, patience, attempt, NodeFinder::cpuSteps);
    }

    private static long cpuSteps(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).dividedBy(CPU_STEP);
    }

    /// @param progress a count that changes while a process starts or ends
    static <T> T find(Path home, Duration timeout, Attempt<T> attempt, ToLongFunction<ProcessHandle> progress)
            throws LaunchException {
        long begun = System.nanoTime();
        ProgressDeadline deadline = null;
        while (true) {
            try {
                return attempt.reach();
            } catch (LaunchException e) {
                ProcessHandle process = process(home)
                        .filter(one -> !one.equals(ProcessHandle.current()) && StoppedNode.isJava(one))
                        .orElseThrow(() -> e);
                if (deadline == null) {
                    deadline = ProgressDeadline.watching(
                            timeout,
                            () -> process(home).map(progress::applyAsLong).orElse(0L));
                }
                Duration waited = Duration.ofNanos(System.nanoTime() - begun);
                if (deadline.expired() || waited.compareTo(LONGEST) > 0) {
                    throw new LaunchException(
                            ExitCode.NO_NODE,
                            "The node in %s (process %d) takes no commands: after %d s it is still starting or ending. Its log in %s says more."
                                    .formatted(home, process.pid(), waited.toSeconds(), home.resolve("log")),
                            e);
                }
            }
            LockSupport.parkNanos(BETWEEN.toNanos());
        }
    }

    /// The process that said last that it uses the home, if it lives. What it wrote outlives it, and its number may be
    /// that of another program then.
    static Optional<ProcessHandle> process(Path home) {
        String written;
        try {
            written = Files.readString(home.resolve("run/lock")).strip();
        } catch (IOException e) {
            // There is no node, or it is none of this user's.
            return Optional.empty();
        }
        return Optional.of(written)
                .filter(pid -> pid.matches("[0-9]{1,18}"))
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)));
    }
}
