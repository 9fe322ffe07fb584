package network.mycelium.kubernetes.core.workload.sign;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;

/// A native deployment as the signer saw it at one moment.
///
/// @param signed the document that was signed last
/// @param standing the document that the nodes run; after a rollback, an earlier one
/// @param desired how many replicas should run
/// @param problems what the nodes and the scheduler report
/// @param volumeSizes the bytes of its local volumes, by `SOURCE`, or by `SOURCE/ORDINAL` of a stateful replica
public record NativeDeployment(
        String instance,
        JsonObject signed,
        JsonObject standing,
        int desired,
        List<ReplicaStatus> replicas,
        List<String> problems,
        Map<String, Long> volumeSizes) {
    /// The field of the owner with the template hashes of the last revisions.
    static final String HISTORY = "history";

    public long revision() {
        return signed.number("revision");
    }

    public boolean isRolledBack() {
        return standing.number("revision") != revision();
    }

    /// The hash of the pod template that a revision was compiled from; empty if that is unknown.
    public String templateOf(long revision) {
        return revision == revision()
                ? signed.text(CompiledObject.OWNER, "template")
                : signed.text(CompiledObject.OWNER, HISTORY, Long.toString(revision));
    }

    /// Whether replicas of another revision remain.
    public boolean isUpdating() {
        return replicas.stream().anyMatch(replica -> replica.revision() != revision());
    }

    /// One replica for each name: the ready one, or else the newest.
    public List<ReplicaStatus> distinctReplicas() {
        Comparator<ReplicaStatus> order =
                Comparator.comparing(ReplicaStatus::ready).thenComparingLong(ReplicaStatus::revision);
        Map<String, ReplicaStatus> byName = new TreeMap<>();
        replicas.forEach(replica ->
                byName.merge(replica.name(), replica, (one, other) -> order.compare(one, other) >= 0 ? one : other));
        return List.copyOf(byName.values());
    }
}
