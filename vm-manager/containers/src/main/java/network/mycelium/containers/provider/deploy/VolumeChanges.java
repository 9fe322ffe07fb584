package network.mycelium.containers.provider.deploy;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.Candidate;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.Volume.Kind;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;
import network.mycelium.containers.provider.volume.VolumeName;

/// Checks a change of a volume between `local` and `network`. Only the node that runs the deployment has the current
/// data under both kinds. Any other node would start empty, or from an old copy.
record VolumeChanges(Director director, InstanceStates states) {
    /// @param directive what would be signed for `wanted`
    /// @throws IllegalArgumentException if a volume would lose its data
    void check(Deployment wanted, Optional<Deployment> before, Directive directive) {
        for (Volume volume : wanted.volumes()) {
            before.ifPresentOrElse(old -> checkOwner(wanted, volume, old), () -> checkUndeployed(wanted, volume));
            checkReplicated(volume.owner(wanted) + "_" + volume.source(), volume);
            if (changesKind(wanted.instance(), volume, before) && !staysOnItsNode(directive)) {
                throw new IllegalArgumentException(("The volume %s_%s cannot become a %s volume now, because %1$s would"
                                + " start without its data. Change the kind while %1$s runs on a node that is not in"
                                + " maintenance, and change nothing else. Another source starts an empty volume.")
                        .formatted(
                                wanted.instance(), volume.source(), volume.kind() == Kind.LOCAL ? "local" : "network"));
            }
        }
    }

    private void checkReplicated(String name, Volume volume) {
        for (Located located : states.copies()) {
            StateCopy copy = located.copy();
            if (!copy.name().equals(name)) {
                continue;
            }
            boolean isReplicated = copy.kind().equals(ReplicatedCopies.KIND);
            if (copy.use() == Use.IN_SYNC
                    && located.reachable()
                    && (volume.kind() == Kind.LOCAL || volume.kind() == Kind.NETWORK)) {
                throw new IllegalArgumentException(
                        ("%s is a replicated volume. To change its kind, run `volume export`,"
                                        + " `volume remove` and `volume import`. Another source starts an empty volume.")
                                .formatted(name));
            }
            if (volume.kind() == Kind.REPLICATED && copy.use() == Use.CACHE) {
                throw new IllegalArgumentException(("%s is a network volume, with a working copy on %s. Make it a local"
                                + " volume first, and remove its other copies. Another source starts an empty volume.")
                        .formatted(name, located.node()));
            }
            boolean counts =
                    isReplicated ? copy.use() == Use.IN_SYNC && located.reachable() : located.role() == Role.CURRENT;
            if (counts
                    && volume.mirroring()
                            .filter(one -> one.bytes() < copy.capacity())
                            .isPresent()) {
                throw new IllegalArgumentException("The volume %s cannot shrink: set sizeGiB to %d or more."
                        .formatted(name, Math.ceilDiv(copy.capacity(), 1L << 30)));
            }
        }
    }

    /// A volume that gets another owner has another name. The replicas of a stateful deployment may be on any node.
    private void checkOwner(Deployment wanted, Volume volume, Deployment before) {
        String name = volume.owner(wanted) + "_" + volume.source();
        for (Volume old : before.volumes()) {
            if (!old.source().equals(volume.source()) || wanted.volumes().contains(old)) {
                continue;
            }
            if (wanted.replication().stateful() && old.kind() != volume.kind()) {
                throw new IllegalArgumentException(
                        "The volume %s of stateful replicas cannot change its kind. Another source starts an empty volume."
                                .formatted(volume.source()));
            }
            if (!old.owner(before).equals(volume.owner(wanted)) && !isStored(name)) {
                throw withoutData(wanted, old.owner(before) + "_" + old.source(), name);
            }
        }
    }

    /// After `undeploy`, only the stored volumes show what a deployment had.
    private void checkUndeployed(Deployment wanted, Volume volume) {
        if (volume.kind() == Kind.HOST || volume.kind() == Kind.MEMORY) {
            return;
        }
        String source = "_" + volume.source();
        String ofReplicas = Pattern.quote(wanted.instance()) + "\\.\\d+" + Pattern.quote(source);
        boolean isPerReplica = wanted.replication().stateful() && !volume.shared();
        String name = (isPerReplica ? wanted.instance() + ".0" : volume.owner(wanted)) + source;
        List<String> stored =
                states.copies().stream().map(one -> one.copy().name()).toList();
        if (stored.stream().noneMatch(one -> isPerReplica ? one.matches(ofReplicas) : one.equals(name))) {
            var shared = new VolumeName(Volume.sharedOwner(wanted.namespace()), volume.source());
            for (String old : stored) {
                if (old.equals(wanted.instance() + source)
                        || old.matches(ofReplicas)
                        || (!volume.shared() && old.equals(shared.toString()) && !isMounted(shared))) {
                    throw withoutData(wanted, old, name);
                }
            }
        }
    }

    private boolean isMounted(VolumeName volume) {
        return DeploymentDirectives.all(director).values().stream()
                .map(one -> DeploymentDirectives.document(one).deployment())
                .anyMatch(one -> volume.in(one).isPresent());
    }

    private boolean isStored(String name) {
        return states.copies().stream().anyMatch(one -> one.copy().name().equals(name));
    }

    private static IllegalArgumentException withoutData(Deployment wanted, String old, String name) {
        return new IllegalArgumentException(("%s would start without the data of %s. Scale it to 0, and copy that to %s"
                        + " with `volume export` and `volume import` first. Another source starts an empty volume.")
                .formatted(wanted.instance(), old, name));
    }

    private boolean changesKind(String instance, Volume volume, Optional<Deployment> before) {
        boolean isSame = before.stream()
                .flatMap(one -> one.volumes().stream())
                .anyMatch(one -> one.source().equals(volume.source()) && one.kind() == volume.kind());
        if (isSame || (volume.kind() != Kind.LOCAL && volume.kind() != Kind.NETWORK)) {
            return false;
        }
        List<Located> copies = states.copies().stream()
                .filter(one -> one.copy().name().equals(instance + "_" + volume.source()))
                .toList();
        if (volume.kind() == Kind.LOCAL) {
            return copies.stream().anyMatch(one -> one.copy().use() == Use.CACHE)
                    && copies.stream().noneMatch(one -> one.copy().use() == Use.PRIMARY);
        }
        // The working copy that an older version left of a network volume looks local, but has no binding.
        return copies.stream().anyMatch(one -> one.role() == Role.CURRENT)
                && !states.bindings(DeploymentDirectives.key(instance)).isEmpty();
    }

    private boolean staysOnItsNode(Directive directive) {
        List<String> serving = director.liveNodesRunning(directive.key()).stream()
                .map(Director.NodeReport::peer)
                .toList();
        return serving.size() == 1
                && director.explain(directive).stream()
                        .filter(Candidate::chosen)
                        .map(Candidate::peer)
                        .anyMatch(serving::contains);
    }
}
