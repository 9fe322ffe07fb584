package network.mycelium.kubernetes.core.workload.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;

/// The pods of a Deployment, a StatefulSet or a DaemonSet: those that nodes announce, and pending ones for the rest.
final class ReplicaPods {
    private static final int LONGEST_LABEL = 63;
    /// The native limit, which also bounds the pending Pods of an object that is refused.
    private static final int MOST = 1000;

    private final Observation seen;
    private final String hash;
    private final long desired;
    private final List<PodState> pods = new ArrayList<>();

    ReplicaPods(Workload workload, Observation seen) {
        this.seen = seen;
        this.hash = workload.templateHash();
        this.desired = workload.kind() == Kind.DAEMON_SET
                ? Math.max(
                        seen.deployed().map(NativeDeployment::desired).orElse(0),
                        seen.deployed().isEmpty() ? 1 : 0)
                : workload.replicas();
        seen.deployed()
                .ifPresent(
                        present -> present.distinctReplicas().forEach(replica -> pods.add(PodState.of(replica, seen))));
        boolean isStateful = workload.kind() == Kind.STATEFUL_SET;
        // `OrderedReady` creates a pod only when its turn has come.
        long expected = isStateful
                        && !workload.spec().text("podManagementPolicy").equals("Parallel")
                ? Math.min(
                        desired, seen.deployed().map(NativeDeployment::desired).orElse(1))
                : desired;
        String start = Annotations.isDerived(workload.object()) || isStateful
                ? NativeNames.shortened(workload.key().name(), LONGEST_LABEL)
                : NativeNames.name(workload.key());
        Set<String> names = pods.stream().map(PodState::name).collect(Collectors.toSet());
        for (int number = isStateful ? 0 : 1; pods.size() < Math.min(expected, MOST); number++) {
            String end = "-" + number;
            String name = start.substring(0, Math.min(start.length(), LONGEST_LABEL - end.length())) + end;
            if (!names.contains(name)) {
                pods.add(PodState.missing(name, seen));
            }
        }
    }

    List<PodState> all() {
        return pods;
    }

    /// How many there should be.
    long desired() {
        return desired;
    }

    /// The hash of the workload's present template.
    String hash() {
        return hash;
    }

    /// The hash of a pod's template; empty if that is unknown.
    String templateOf(PodState pod) {
        return seen.deployed()
                .filter(present -> present.signed().has(CompiledObject.OWNER))
                .map(present -> present.templateOf(
                        pod.revision() == 0 ? present.standing().number("revision") : pod.revision()))
                .orElse(hash);
    }

    /// Whether a pod runs, or will run, what the workload specifies now.
    boolean isUpdated(PodState pod) {
        return seen.deployed()
                .map(present -> seen.isCurrent()
                        && (pod.revision() == 0 ? !present.isRolledBack() : pod.revision() == present.revision()))
                .orElse(true);
    }

    long count(Predicate<PodState> which) {
        return pods.stream().filter(which).count();
    }

    long ready() {
        return count(PodState::ready);
    }

    long updated() {
        return count(this::isUpdated);
    }

    /// Whether exactly the desired pods exist, and are updated and ready.
    boolean isComplete() {
        return pods.size() == desired && updated() == desired && ready() == desired;
    }
}
