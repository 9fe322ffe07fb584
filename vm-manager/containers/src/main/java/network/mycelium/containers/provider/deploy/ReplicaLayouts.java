package network.mycelium.containers.provider.deploy;

import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Placement;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.document.Document;

/// Tells the scheduler how the replicas of a deployment relate to each other.
final class ReplicaLayouts {
    private ReplicaLayouts() {}

    static Spread spread(Deployment deployment) {
        if (deployment.hasSharedVolume()) {
            return new Spread(
                    Volume.sharedOwner(deployment.namespace()), 0, deployment.perNode(), ReplicaLayout.TOGETHER);
        }
        Placement placement = deployment.placement();
        return new Spread(
                placement.spread(),
                placement.most(),
                deployment.perNode(),
                deployment.replication().stateful() ? ReplicaLayout.ORDINALS : ReplicaLayout.SPREAD);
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
