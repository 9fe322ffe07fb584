package network.mycelium.containers;

import java.util.OptionalInt;

/// The state of the task that runs a replica.
///
/// @param exitCode of the last exit; empty before the first, or if it is unknown
/// @param restarts how often the driver restarted it
/// @param message why it is not ready, or why it last exited; may be empty
public record TaskStatus(State state, OptionalInt exitCode, int restarts, String message) {
    /// Later versions may add states.
    public enum State {
        /// It runs, and is not ready yet.
        STARTING,
        /// It runs, and may receive connections.
        READY,
        /// It runs, and fails its health check.
        UNHEALTHY,
        /// It exited, and its driver will restart it.
        RESTARTING,
        /// It exited, and its driver will not restart it.
        EXITED
    }

    /// The status of a task that has never exited.
    public static TaskStatus of(State state, String message) {
        return new TaskStatus(state, OptionalInt.empty(), 0, message);
    }

    /// The status of a task that has exited.
    public static TaskStatus exited(int code) {
        return new TaskStatus(State.EXITED, OptionalInt.of(code), 0, "exit code " + code);
    }
}
