package network.mycelium.kubernetes.core.workload.status;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.containers.TaskStatus;
import network.mycelium.kubernetes.core.workload.field.Findings;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;

/// The state of one pod's replica.
///
/// @param selector for `Replicas.find`; empty until its deployment is signed
/// @param revision of its deployment; 0 while it has no container
/// @param node a peer ID; empty while it has no container
/// @param reason why its container waits or has ended, as Kubernetes names it; empty while it runs
/// @param exitCode of the last exit
record PodState(
        String name,
        String selector,
        long revision,
        String node,
        String address,
        Phase phase,
        boolean ready,
        int restarts,
        OptionalInt exitCode,
        String reason,
        String message) {
    static final String CREATING = "ContainerCreating";
    static final String INITIALIZING = "PodInitializing";
    static final String CRASHING = "CrashLoopBackOff";

    enum Phase {
        PENDING,
        RUNNING,
        SUCCEEDED,
        FAILED;

        String text() {
            return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
        }
    }

    /// A pod that should exist, and that no node has announced.
    static PodState missing(String name, Observation seen) {
        return new PodState(
                name,
                seen.deployed()
                        .map(present -> present.instance() + "/" + name.substring(name.lastIndexOf('-') + 1))
                        .orElse(""),
                0,
                "",
                "",
                Phase.PENDING,
                false,
                0,
                OptionalInt.empty(),
                seen.obstacle().map(Findings.Obstacle::reason).orElse(CREATING),
                seen.obstacle().map(Findings.Obstacle::message).orElseGet(seen::problems));
    }

    static PodState of(ReplicaStatus replica, Observation seen) {
        String selector = Observation.selector(seen.deployed().orElseThrow().instance(), replica);
        Optional<TaskStatus> task = Optional.ofNullable(seen.tasks().get(selector));
        String reason = replica.ready() ? "" : task.map(PodState::reason).orElse("");
        return new PodState(
                replica.name(),
                selector,
                replica.revision(),
                replica.node(),
                replica.address(),
                reason.equals(INITIALIZING) ? Phase.PENDING : Phase.RUNNING,
                replica.ready(),
                task.map(TaskStatus::restarts).orElse(0),
                task.map(TaskStatus::exitCode).orElse(OptionalInt.empty()),
                reason,
                replica.ready() ? "" : task.map(TaskStatus::message).orElse(""));
    }

    /// @param restarts the attempts that this pod had before
    static PodState of(String name, JobRunStatus.Attempt attempt, int restarts, Observation seen) {
        NativeDeployment job = seen.deployed().orElseThrow();
        String selector = Observation.selector(job.instance(), attempt);
        Optional<TaskStatus> task = Optional.ofNullable(seen.tasks().get(selector));
        String reason = switch (attempt.state()) {
            case RUNNING ->
                task.map(PodState::reason)
                                .filter(why -> !why.equals(INITIALIZING))
                                .isPresent()
                        ? ""
                        : task.isEmpty() ? CREATING : INITIALIZING;
            case SUCCEEDED -> "Completed";
            case FAILED, ABORTED -> "Error";
        };
        Phase phase = switch (attempt.state()) {
            case RUNNING -> reason.isEmpty() ? Phase.RUNNING : Phase.PENDING;
            case SUCCEEDED -> Phase.SUCCEEDED;
            case FAILED, ABORTED -> Phase.FAILED;
        };
        return new PodState(
                name,
                selector,
                job.revision(),
                attempt.node(),
                "",
                phase,
                phase == Phase.RUNNING && task.orElseThrow().state() == TaskStatus.State.READY,
                restarts,
                attempt.exitCode() < 0 ? OptionalInt.empty() : OptionalInt.of(attempt.exitCode()),
                reason,
                attempt.reason());
    }

    private static String reason(TaskStatus task) {
        if (task.message().startsWith("init container ")) {
            return INITIALIZING;
        }
        return task.state() == TaskStatus.State.RESTARTING || task.state() == TaskStatus.State.EXITED ? CRASHING : "";
    }

    /// The same pod while its job waits to try again.
    PodState retrying() {
        return new PodState(
                name, selector, revision, node, address, Phase.RUNNING, false, restarts, exitCode, CRASHING, message);
    }

    /// The same pod after its job has failed without running it.
    PodState failed(String why) {
        return new PodState(
                name, selector, revision, node, address, Phase.FAILED, false, restarts, exitCode, "Error", why);
    }

    /// The same pod without a replica that logs could be requested from.
    PodState unreachable() {
        return new PodState(name, "", revision, node, address, phase, ready, restarts, exitCode, reason, message);
    }

    boolean hasEnded() {
        return phase == Phase.SUCCEEDED || phase == Phase.FAILED;
    }

    /// Empty while it has no container.
    String incarnation() {
        return node.isEmpty() ? "" : revision + "/" + node;
    }
}
