package network.mycelium.kubernetes.core.workload.control;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.TaskStatus;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;
import network.mycelium.kubernetes.core.workload.status.NativeNode;

/// What runs in the network.
public interface NativeView {
    List<NativeDeployment> deployments();

    List<NativeNode> nodes();

    /// The last runs of a job, oldest first.
    ///
    /// @throws IOException if the Raft store is unavailable
    List<JobRunStatus> runs(String instance) throws IOException;

    /// The last known status of a replica's main container. It does not block.
    ///
    /// @param incarnation differs for each container of the same selector
    /// @param ready whether the replica is ready, so that its status rarely changes
    Optional<TaskStatus> task(String selector, String incarnation, boolean ready);

    /// Restarts a replica. It does not block.
    ///
    /// @return completes when its node has begun to
    CompletionStage<Void> restart(String selector);
}
