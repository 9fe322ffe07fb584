package network.mycelium.containers.provider.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.volume.PinnedPaths;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.SharedVolumes;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.UsageException;

/// `volume choose`: an operator decides from which node's copy a replica runs.
record VolumeChoice(PinnedVolumes pinned, InstanceStates states, Director director, Statements statements) {
    String choose(Arguments a) throws RefusedException, CommandException {
        String instance = a.text("DEPLOYMENT");
        Deployment whole = pinned.deployed(instance)
                .filter(one -> isPinned(one) && one.replication().ordinal().isEmpty())
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no deployment %s with a local volume or a writable host path. See `volume list`."
                                .formatted(instance)));
        NodeReport node = node(a.text("NODE"));
        int replica = replica(a, whole);
        boolean isStateful = whole.replication().stateful();
        Deployment deployment = !isStateful
                ? whole
                : pinned.deployed(instance + "." + replica)
                        .orElseThrow(() ->
                                new IllegalArgumentException("%s has no replica %d.".formatted(instance, replica)));
        // No command empties a host path.
        boolean empty = a.has("--empty") && deployment.hasLocalVolume();
        List<Follower> followers = followers(deployment, isStateful ? 0 : replica, node);
        StringBuilder plan = new StringBuilder(plan(deployment, isStateful ? 0 : replica, node, empty));
        for (Follower follower : followers) {
            Deployment other = follower.deployment;
            plan.append(" %s shares its %s, and follows to %s"
                    .formatted(
                            other.instance(),
                            other.hasSharedVolume() ? "volumes" : "host paths",
                            plan(other, follower.replica, node, lacksData(other, node))));
        }
        Confirmation.requireYes(a.has("--yes"), "%s would %s".formatted(deployment.instance(), plan));
        for (Follower follower : followers) {
            Deployment other = follower.deployment;
            states.choose(
                    key(Deployment.instance(other.name(), other.namespace())),
                    other.replication().ordinal().orElse(follower.replica),
                    node.peer(),
                    lacksData(other, node));
        }
        states.choose(key(instance), replica, node.peer(), empty);
        return statements.waits("directive", key(instance))
                ? statements.told("directive", key(instance))
                : "%s will %s".formatted(deployment.instance(), plan);
    }

    private record Follower(Deployment deployment, int replica) {}

    /// A reader counts if a node has pinned it, because an earlier version signed it.
    private boolean isPinned(Deployment deployment) {
        return deployment.hasLocalVolume()
                || deployment.writesHostPath()
                || states.copies().stream()
                        .anyMatch(one -> one.copy().key().equals(key(deployment.instance()))
                                && one.copy().kind().equals(PinnedPaths.KIND)
                                && one.copy().use() == StateCopy.Use.PRIMARY
                                && director.directives().stream()
                                        .anyMatch(each ->
                                                each.key().equals(one.copy().key())
                                                        && each.state().shared().isEmpty()));
    }

    /// The replicas that share data with the chosen one, directly or through others, and are not on the node yet. A
    /// host path counts only on the node that it leaves. Readers that nothing pins follow by themselves.
    private List<Follower> followers(Deployment chosen, int replica, NodeReport node) {
        List<String> left = owners(chosen, replica);
        List<Deployment> others = new ArrayList<>(pinned.deployed());
        others.removeIf(one -> one.instance().equals(chosen.instance())
                || SharedVolumes.data(one).isEmpty()
                || !isPinned(one));
        List<Deployment> group = new ArrayList<>(List.of(chosen));
        List<Follower> followers = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            Deployment member = group.get(i);
            for (Deployment other : others) {
                List<StateBinding> bindings = states.bindings(key(other.instance()));
                Optional<Integer> beside = bindings.stream()
                        .filter(one -> left.contains(one.owner()) && SharedVolumes.areTied(member, other))
                        .map(StateBinding::replica)
                        .findFirst()
                        .or(() -> SharedVolumes.shareVolume(member, other) ? Optional.of(0) : Optional.empty());
                if (beside.isPresent() && !group.contains(other)) {
                    group.add(other);
                    if (bindings.stream().noneMatch(one -> one.owner().equals(node.peer()))) {
                        followers.add(new Follower(other, beside.get()));
                    }
                }
            }
        }
        return followers;
    }

    private NodeReport node(String name) {
        return director.nodes().stream()
                .filter(one -> one.name().equals(name) || one.peer().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("There is no node %s. See `network nodes`.".formatted(name)));
    }

    /// From 0. Replicas that all run on one node have one set of data.
    private int replica(Arguments a, Deployment deployment) {
        boolean isTogether = deployment.job().isPresent()
                || director.directives().stream()
                        .anyMatch(one -> one.key().equals(key(deployment.instance()))
                                && one.spread().layout() == ReplicaLayout.TOGETHER);
        if (!a.has("--replica") && deployment.replicas() > 1 && !isTogether) {
            throw new UsageException(
                    "%s has several replicas: name one with --replica N.".formatted(deployment.instance()));
        }
        if (!a.has("--replica") || isTogether) {
            return 0;
        }
        return a.number("--replica") - (deployment.replication().stateful() ? 0 : 1);
    }

    private static String key(String instance) {
        return Directed.COMPONENT + "/" + instance;
    }

    private List<String> owners(Deployment deployment, int replica) {
        return states.bindings(key(deployment.instance())).stream()
                .filter(one -> one.replica() == replica)
                .map(StateBinding::owner)
                .toList();
    }

    /// The copies on all nodes that the deployment could run from.
    private List<Located> usable(Deployment deployment) {
        return states.copies().stream()
                .filter(one -> one.copy().kind().equals(PinnedVolumes.KIND)
                        && one.copy().use() == StateCopy.Use.PRIMARY)
                .filter(one -> VolumeName.parse(one.copy().name())
                        .flatMap(name -> name.in(deployment))
                        .isPresent())
                .toList();
    }

    private boolean lacksData(Deployment deployment, NodeReport node) {
        return deployment.hasLocalVolume()
                && usable(deployment).stream().noneMatch(one -> one.peer().equals(node.peer()));
    }

    private String plan(Deployment deployment, int replica, NodeReport node, boolean empty) {
        String volumes = deployment.hasLocalVolume()
                ? volumePlan(deployment, replica, node, empty)
                : "run on %s.".formatted(node.name());
        String paths = String.join(", ", HostMounts.of(deployment).keySet());
        return paths.isEmpty() || owners(deployment, replica).contains(node.peer())
                ? volumes
                : "%s It finds what %s has in %s: no files are copied or deleted."
                        .formatted(volumes, node.name(), paths);
    }

    private String volumePlan(Deployment deployment, int replica, NodeReport node, boolean empty) {
        List<Located> usable = usable(deployment);
        List<Located> chosen =
                usable.stream().filter(one -> one.peer().equals(node.peer())).toList();
        if (!empty && chosen.isEmpty()) {
            throw new IllegalArgumentException("%s has no volume of %s. Import one there, or add --empty."
                    .formatted(node.name(), deployment.instance()));
        }
        List<Located> shared = chosen.stream()
                .filter(one -> VolumeName.parse(one.copy().name())
                        .flatMap(VolumeName::sharedIn)
                        .isPresent())
                .toList();
        if (empty && !shared.isEmpty()) {
            throw new IllegalArgumentException(
                    "--empty does not replace a shared volume. Remove %s first, or omit --empty."
                            .formatted(described(shared)));
        }
        List<String> owners = owners(deployment, replica);
        String left = described(usable.stream()
                .filter(one -> one.peer().equals(node.peer()) ? empty : owners.contains(one.peer()))
                .toList());
        return (empty ? "start empty on " + node.name() : "run from " + described(chosen))
                + (left.isEmpty() ? "." : ", without what was written to %s. That copy is kept.".formatted(left))
                + (empty ? "" : lacking(deployment, chosen));
    }

    private static String lacking(Deployment deployment, List<Located> chosen) {
        return deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.LOCAL)
                .map(volume -> VolumeName.of(deployment, volume).toString())
                .filter(name ->
                        chosen.stream().noneMatch(one -> one.copy().name().equals(name)))
                .map(" %s is not on that node, and starts empty."::formatted)
                .collect(Collectors.joining());
    }

    static String described(List<Located> copies) {
        return copies.stream()
                .map(one -> "%s on %s (%s)"
                        .formatted(
                                one.copy().name(),
                                one.node(),
                                Sizes.text(one.copy().bytes())))
                .collect(Collectors.joining(", "));
    }
}
