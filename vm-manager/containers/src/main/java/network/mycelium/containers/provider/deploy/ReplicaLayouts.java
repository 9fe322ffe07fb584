package network.mycelium.containers.provider.deploy;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Placement;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.volume.SharedVolumes;

/// Tells the scheduler how the replicas of a deployment relate to each other.
final class ReplicaLayouts {
    private static final String KUBERNETES = "x-kubernetes";

    private ReplicaLayouts() {}

    /// @param before the directive that it replaces
    static Spread spread(Deployment deployment, Optional<Directive> before) {
        if (deployment.hasSharedVolume()) {
            return new Spread(
                    Volume.sharedOwner(deployment.namespace()), 0, deployment.perNode(), ReplicaLayout.TOGETHER);
        }
        boolean fitsOneNode = deployment.perNode() > 1 && deployment.replicas() <= deployment.perNode();
        if (deployment.writesHostPath()
                && fitsOneNode
                && !deployment.replication().stateful()
                && before.filter(ReplicaLayouts::writesOnSeveralNodes).isEmpty()) {
            // Earlier versions group instances by this label.
            return new Spread(deployment.instance(), 0, deployment.perNode(), ReplicaLayout.TOGETHER);
        }
        Placement placement = deployment.placement();
        return new Spread(
                placement.spread(),
                placement.most(),
                deployment.perNode(),
                deployment.replication().stateful() ? ReplicaLayout.ORDINALS : ReplicaLayout.SPREAD);
    }

    private static boolean writesOnSeveralNodes(Directive directive) {
        return directive.spread().layout() == ReplicaLayout.SPREAD
                && directive.count() > 1
                && DeploymentDirectives.document(directive).deployment().writesHostPath();
    }

    /// What binds the replicas to nodes.
    static State state(Deployment deployment, Spread spread) {
        if (deployment.writesHostPath() && spread.layout() == ReplicaLayout.SPREAD && spread.perNode() > 1) {
            // This layout cannot declare state. Each node pins the deployment when it first runs it.
            return State.of(State.Kind.NONE);
        }
        return new State(kind(deployment), List.of(), Optional.of(SharedVolumes.data(deployment)));
    }

    /// Whether a replica stays with its data on a node that is no longer selected.
    static boolean isPinned(Deployment deployment) {
        State.Kind kind = kind(deployment);
        return kind == State.Kind.PER_REPLICA || kind == State.Kind.REPLICATED;
    }

    private static State.Kind kind(Deployment deployment) {
        if (deployment.hasCopy()) {
            return State.Kind.REPLICATED;
        }
        boolean hasLocalDisk = deployment.machine().isPresent() && !deployment.hasReplicatedVolume();
        return hasLocalDisk || deployment.hasLocalVolume() || deployment.writesHostPath()
                ? State.Kind.PER_REPLICA
                : State.Kind.NONE;
    }

    /// The nodes with the data of its Compose project, or of its namespace's other shared volumes. A deployment that
    /// mounts two of these can run only if they are on one node. A Kubernetes workload names the claims
    /// that count.
    static Stream<String> neighbours(Document document, Collection<Directive> deployed) {
        Deployment deployment = document.deployment();
        boolean isOfProject = deployment.labels().containsKey(Deployment.PROJECT_LABEL);
        Optional<List<?>> tied = document.fields().get(KUBERNETES) instanceof Map<?, ?> owner
                ? Optional.of(owner.get("tied") instanceof List<?> sources ? sources : List.of())
                : Optional.empty();
        Predicate<Volume> counts = volume -> volume.shared()
                && tied.map(sources -> sources.contains(volume.source())).orElse(true);
        if (tied.filter(List::isEmpty).isPresent()
                || !(deployment.hasSharedVolume() || (isOfProject && deployment.writesHostPath()))) {
            return Stream.empty();
        }
        return deployed.stream()
                .filter(one -> !one.state().homes().isEmpty() && !one.instance().equals(deployment.instance()))
                .filter(one -> {
                    Deployment other = DeploymentDirectives.document(one).deployment();
                    return other.namespace().equals(deployment.namespace())
                            && (other.volumes().stream().anyMatch(counts) || (isOfProject && other.writesHostPath()));
                })
                .map(one -> one.state().homes().getFirst().peer())
                .distinct();
    }

    /// @param deployed the directives of all deployments, by instance
    /// @throws IllegalArgumentException if the replicas would lose their volumes, or get those of
    /// another deployment
    static void check(Document document, Map<String, Directive> deployed) {
        Deployment deployment = document.deployment();
        if (deployment.replication().ordinal().isPresent()) {
            throw new IllegalArgumentException("Remove the field \"ordinal\": each node sets it for its replicas.");
        }
        String instance = deployment.instance();
        boolean isStateful = deployment.replication().stateful();
        Directive before = deployed.get(instance);
        if (before != null && isStateful != (before.spread().layout() == ReplicaLayout.ORDINALS)) {
            throw new IllegalArgumentException(
                    ("The field \"stateful\" of %s cannot change, because its replicas would get other names and"
                                    + " volumes. Undeploy it first; its volumes are retained.")
                            .formatted(instance));
        }
        // The namespace "0" gives a deployment the name of an ordinal.
        Pattern ordinals = Pattern.compile(Pattern.quote(instance) + "\\.\\d+");
        deployed.forEach((other, directive) -> {
            if ((isStateful && ordinals.matcher(other).matches())
                    || (!other.equals(instance) && Ordinals.covers(directive, DeploymentDirectives.key(instance)))) {
                throw new IllegalArgumentException(
                        "%s and %s would share the name of a stateful replica. Choose another name."
                                .formatted(instance, other));
            }
        });
        if (isStateful) {
            // The document of a replica must not exceed the size limit either.
            document.with(Document.ORDINAL, Math.max(0, deployment.replicas() - 1));
        }
    }
}
