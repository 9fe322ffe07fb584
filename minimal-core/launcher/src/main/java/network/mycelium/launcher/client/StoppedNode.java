package network.mycelium.launcher.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;

/// A stopping node responds before it exits, and writes to its home until then. So the client waits for the exit. After
/// that the home can be moved or deleted, and another node can start there.
final class StoppedNode {
    private static final Pattern STOP = Pattern.compile("node[ :]stop( --json)?");
    private static final Duration LOOK = Duration.ofMillis(20);
    /// A node ends itself much sooner, unless it is short of CPU time or writes the AOT cache.
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private StoppedNode() {}

    /// The process of the node that a command stops; empty if it is another command. Asked before it is given, for the
    /// home names the process only while that runs.
    static Optional<ProcessHandle> by(List<String> command, Path home) {
        return STOP.matcher(String.join(" ", command)).matches() ? NodeFinder.process(home) : Optional.empty();
    }

    static void awaitEnd(ProcessHandle node) throws LaunchException {
        long began = System.nanoTime();
        while (node.isAlive() && isJava(node)) {
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new LaunchException(
                        ExitCode.FAILED,
                        "The node was told to stop, but its process %d has not ended. `kill -9 %1$d` ends it."
                                .formatted(node.pid()));
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    /// Of a process that has ended, but whose parent did not notice, only the number is left. And the number of a
    /// node in a container is somebody else's outside. Behind the file's name may stand that it was replaced
    /// since.
    static boolean isJava(ProcessHandle process) {
        return process.info()
                .command()
                .filter(file -> file.contains("/bin/java"))
                .isPresent();
    }
}
