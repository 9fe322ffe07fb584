package network.mycelium.containers.runtime;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// A container of this node, from its start until it is removed. Thread-safe; calls block while processes are asked.
public interface Container {
    enum State {
        RUNNING,
        /// It ended, and will be started again after a delay.
        WAITING,
        /// It ended and stays so.
        ENDED,
        REMOVED
    }

    enum Condition {
        /// Not known yet.
        STARTING,
        /// Its health check succeeds; without one: it runs.
        HEALTHY,
        UNHEALTHY
    }

    String id();

    State state();

    /// Always [Condition#UNHEALTHY] while it does not run.
    Condition condition();

    /// Whether it runs, and has passed its startup probe if it has one.
    default boolean hasStarted() {
        return state() == State.RUNNING;
    }

    /// Of its last end: the program's own code, or 128 and the signal that ended it; -1 before the first end, and if
    /// nobody was there to see it.
    int exitCode();

    /// Why it is unhealthy, last ended or could not be started, for people; empty if none of that applies.
    String fault();

    /// Restarts since [Runtime#start], over all processes of the node.
    int restarts();

    /// The first process, as the machine counts them; 0 while the container does not run.
    long pid();

    Map<String, String> labels();

    ContainerSpec spec();

    /// Runs a further program in the container.
    Exec exec(ExecSpec what) throws RuntimeFault;

    /// The program's output from now on, and its input if the spec has one. Several may be attached.
    Attached attach() throws RuntimeFault;

    /// What the program wrote; also while it does not run, until old logs of removed containers go.
    InputStream logs(LogQuery query) throws RuntimeFault;

    /// Copies a file or directory of the host into the running container. Symbolic links there cannot escape it.
    ///
    /// @param target absolute; a directory that exists gets the file under its own name
    void copyIn(Path source, String target) throws RuntimeFault;

    /// Copies a file or directory of the running container to a path on the host that does not exist yet.
    void copyOut(String source, Path target) throws RuntimeFault;

    Usage usage();

    /// Sends the first process a signal, as `HUP` to have it read its files again.
    ///
    /// @param name as in [ContainerSpec#stopSignal]
    void signal(String name) throws RuntimeFault;

    /// Blocks until it has ended for good, or was removed.
    void await() throws RuntimeFault;

    /// Ends the program: its stop signal, and after its time-out SIGKILL; at once if it has no handler for that signal.
    /// Returns when it has ended. It is not restarted.
    void stop() throws RuntimeFault;

    /// Kills the program without a grace period, and does not wait. It is not restarted.
    default void kill() {
        long process = pid();
        if (process > 0) {
            ProcessHandle.of(process).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /// Stops it, and removes all of it but its logs. Does nothing if it has been removed.
    void remove() throws RuntimeFault;
}
