package network.mycelium.containers.core.document;

import java.util.OptionalInt;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Replication;
import network.mycelium.containers.core.Update;
import network.mycelium.containers.core.Volume;
import network.mycelium.support.json.Fields;

/// Reads `stateful` and `placement.perNode`, and checks what they and shared volumes exclude.
final class ReplicationReader {
    /// An instance has 63 characters, and that of a stateful replica ends in a dot and up to three digits.
    private static final int MAX_STATEFUL_NAME = 59;
    private static final int MAX_INSTANCE = 63;

    private ReplicationReader() {}

    static Replication read(Fields fields, Fields placement) {
        int ordinal = fields.number(Document.ORDINAL, -1, 0, DeploymentReader.MOST_REPLICAS - 1);
        return new Replication(
                fields.truth("stateful", false),
                ordinal < 0 ? OptionalInt.empty() : OptionalInt.of(ordinal),
                placement.number("perNode", 0, 1, DeploymentReader.MOST_REPLICAS));
    }

    static void check(Fields fields, Deployment deployment) {
        Replication replication = deployment.replication();
        if (replication.stateful()) {
            checkStateful(fields, deployment);
        } else if (replication.ordinal().isPresent()) {
            throw fields.fault(Document.ORDINAL, "only a stateful replica has an ordinal");
        } else if (deployment.hasSharedVolume()) {
            checkShared(fields, deployment);
        } else if (replication.perNode() > 1 && deployment.hasLocalVolume()) {
            throw fields.fault(
                    "placement.perNode",
                    "replicas on one node would write to the same local volume: "
                            + "set \"stateful\" to give each its own, or \"shared\" on the volume");
        }
        if (replication.perNode() > 1
                && (deployment.replicas() == Deployment.EVERYWHERE
                        || deployment.job().isPresent())) {
            throw fields.fault("placement.perNode", "a job or \"replicas\": \"all\" runs one replica on a node");
        }
    }

    private static void checkStateful(Fields fields, Deployment deployment) {
        if (deployment.machine().isPresent() || deployment.job().isPresent()) {
            throw fields.fault("stateful", "a VM or a job cannot have stateful replicas");
        }
        if (fields.truth("singleton", false)) {
            throw fields.fault("singleton", "each stateful replica runs at most once already: remove this field");
        }
        if (deployment.replicas() == Deployment.EVERYWHERE) {
            throw fields.fault("replicas", "a stateful deployment requires a number of replicas");
        }
        if (deployment.update().strategy() != Update.Strategy.ROLLING) {
            throw fields.fault("update.strategy", "stateful replicas are replaced one at a time: expected rolling");
        }
        if (deployment.hasSharedVolume()) {
            throw fields.fault("volumes", "stateful replicas have their own volumes, so none can be shared");
        }
        if (Deployment.instance(deployment.name(), deployment.namespace()).length() > MAX_STATEFUL_NAME) {
            throw fields.fault(
                    "name",
                    "the name and the namespace of a stateful deployment together exceed %d characters"
                            .formatted(MAX_STATEFUL_NAME - 1));
        }
    }

    private static void checkShared(Fields fields, Deployment deployment) {
        if (deployment.machine().isPresent() || deployment.replicas() == Deployment.EVERYWHERE) {
            throw fields.fault("volumes", "a VM or \"replicas\": \"all\" cannot use a shared volume");
        }
        if (deployment.replicas() > deployment.perNode()) {
            throw fields.fault(
                    "replicas",
                    ("all replicas run on the node of the shared volume, which takes %d: "
                                    + "share every local volume, or raise placement.perNode")
                            .formatted(deployment.perNode()));
        }
        if (Volume.sharedOwner(deployment.namespace()).length() > MAX_INSTANCE) {
            throw fields.fault("namespace", "a namespace with shared volumes has at most 48 characters");
        }
    }
}
