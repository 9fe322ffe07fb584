package network.mycelium.kubernetes.core.workload.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.containers.TaskStatus;
import network.mycelium.kubernetes.core.workload.field.Findings;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;

/// What is known of the native side of one object.
///
/// @param deployed empty until a document is signed for the object
/// @param isCurrent whether that document has the object's present pod template
/// @param obstacle why the object is not in effect
/// @param runs of a job
/// @param tasks the status of containers, by their selectors
public record Observation(
        Optional<NativeDeployment> deployed,
        boolean isCurrent,
        Optional<Findings.Obstacle> obstacle,
        List<JobRunStatus> runs,
        Map<String, TaskStatus> tasks) {
    /// For `Replicas.find`.
    public static String selector(String instance, ReplicaStatus replica) {
        return instance + "/" + replica.name();
    }

    /// For `Replicas.find`.
    public static String selector(String instance, JobRunStatus.Attempt attempt) {
        return instance + "/attempt-" + attempt.id();
    }

    /// What the nodes and the scheduler report, on one line.
    String problems() {
        return deployed.map(present -> String.join("; ", present.problems())).orElse("");
    }

    /// Whether the nodes have rejected the present template.
    boolean isRolledBack() {
        return isCurrent && deployed.filter(NativeDeployment::isRolledBack).isPresent();
    }
}
