package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.volume.PinnedPaths;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.SharedVolumes;
import network.mycelium.containers.provider.volume.UndeployedData;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.UsageException;

/// `volume choose`: an operator decides from which node's copy a replica runs.
record VolumeChoice(
        PinnedVolumes pinned,
        InstanceStates states,
        Director director,
        Statements statements,
        Runnable requireOperator) {
    String choose(Arguments a) throws RefusedException, CommandException, IOException {
        String text = a.text("DEPLOYMENT");
        String name = text.startsWith("/") ? HostMounts.normalized(text) : text;
        NodeReport node = node(a.text("NODE"));
        Optional<Deployment> named = pinned.deployed(name).or(() -> user(name));
        if (named.isEmpty()) {
            return undeployed(a, name, node);
        }
        Deployment found = named.get();
        if (found.replicas() == Deployment.EVERYWHERE) {
            return everywhere(found, node, a);
        }
        if (!isPinned(found)) {
            throw new IllegalArgumentException(
                    "%s has no local volume or writable host path. See `volume list`.".formatted(name));
        }
        boolean empty = a.has("--empty");
        boolean isLacking = lacking(found, node).contains(name);
        if (isLacking && !empty) {
            throw lacks(node, name);
        }
        if (isLacking || name.startsWith("/")) {
            // The volumes that the node has stay in use.
            empty &= lacksData(found, node);
        }
        Deployment whole = pinned.deployed(Deployment.instance(found.name(), found.namespace()))
                .orElseThrow();
        int replica = found.replication().ordinal().orElseGet(() -> replica(a, whole));
        return choose(whole, replica, node, empty, a.has("--yes"));
    }

    /// Each node has its own data, so the choice only ends the wait of a restored node.
    private String everywhere(Deployment deployment, NodeReport node, Arguments a)
            throws IOException, CommandException {
        String instance = deployment.instance();
        if (!states.acquire(key(instance)).owner().equals(node.peer())) {
            throw new IllegalArgumentException("%s runs on every node, each with its own data. Run this command on %s."
                    .formatted(instance, node.name()));
        }
        List<String> lacking = pinned.everywhere().lacking(deployment);
        if (lacking.isEmpty()) {
            return "%s waits for no data on %s.".formatted(instance, node.name());
        }
        Set<String> paths = new TreeSet<>(HostMounts.writtenEverywhere(deployment));
        String volumes = lacking.stream().filter(one -> !paths.contains(one)).collect(Collectors.joining(", "));
        if (!volumes.isEmpty() && !a.has("--empty")) {
            throw lacks(node, volumes);
        }
        String plan = "run on %s.".formatted(node.name())
                + (volumes.isEmpty() ? "" : " It starts with an empty %s.".formatted(volumes))
                + (paths.isEmpty() ? "" : " " + finds(node, paths));
        Confirmation.requireYes(a.has("--yes"), "%s would %s".formatted(instance, plan));
        pinned.everywhere().accept(deployment);
        return "%s will %s".formatted(instance, plan);
    }

    /// A deployment that mounts a local volume, or writes to a host path. One that waits for its node comes first.
    private Optional<Deployment> user(String name) {
        Optional<VolumeName> volume = VolumeName.parse(name);
        return pinned.deployed().stream()
                .filter(one -> volume.flatMap(each -> each.in(one))
                                .filter(each -> each.kind() == Volume.Kind.LOCAL)
                                .isPresent()
                        || HostMounts.written(one).stream().anyMatch(new SharedData(name, true)::overlaps))
                .min(Comparator.comparing(one -> director.liveNodes().stream()
                        .anyMatch(node -> owners(one, 0).contains(node.peer()))));
    }

    private String undeployed(Arguments a, String name, NodeReport node) throws IOException, CommandException {
        requireOperator.run();
        var choice = new UndeployedChoice(
                new UndeployedData(states, director),
                instance -> pinned.deployed(instance).isPresent());
        OptionalInt replica = a.has("--replica") ? OptionalInt.of(a.number("--replica") - 1) : OptionalInt.empty();
        String ordinal = name + "." + a.number("--replica");
        return replica.isPresent() && !states.bindings(key(ordinal)).isEmpty()
                ? choice.choose(ordinal, OptionalInt.empty(), node, a.has("--empty"), a.has("--yes"))
                : choice.choose(name, replica, node, a.has("--empty"), a.has("--yes"));
    }

    private String choose(Deployment whole, int replica, NodeReport node, boolean wantsEmpty, boolean yes)
            throws RefusedException, CommandException, IOException {
        String instance = whole.instance();
        boolean isStateful = whole.replication().stateful();
        Deployment deployment = !isStateful
                ? whole
                : pinned.deployed(instance + "." + replica)
                        .orElseThrow(() ->
                                new IllegalArgumentException("%s has no replica %d.".formatted(instance, replica)));
        // No command empties a host path.
        boolean empty = wantsEmpty && deployment.hasLocalVolume();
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
        Confirmation.requireYes(yes, "%s would %s".formatted(deployment.instance(), plan));
        for (Follower follower : followers) {
            Deployment other = follower.deployment;
            states.choose(
                    key(Deployment.instance(other.name(), other.namespace())),
                    other.replication().ordinal().orElse(follower.replica),
                    node.peer(),
                    lacksData(other, node));
        }
        states.choose(key(instance), replica, node.peer(), empty);
        assignShared(Stream.concat(Stream.of(deployment), followers.stream().map(Follower::deployment)), node);
        return statements.waits("directive", key(instance))
                ? statements.told("directive", key(instance))
                : "%s will %s".formatted(deployment.instance(), plan);
    }

    /// So the choice outlasts an `undeploy`, and a shared volume that the node lacks may start empty.
    private void assignShared(Stream<Deployment> moved, NodeReport node) throws IOException {
        Map<String, Boolean> isLacking = new TreeMap<>();
        moved.forEach(one -> localVolumes(one)
                .filter(UndeployedData::isShared)
                .forEach(name -> isLacking.put(name, lacking(one, node).contains(name))));
        for (var volume : isLacking.entrySet()) {
            states.assign(volume.getKey(), 0, node.peer(), volume.getValue());
        }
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
        Set<String> paths = HostMounts.of(deployment).keySet();
        return paths.isEmpty() ? volumes : volumes + " " + finds(node, paths);
    }

    static String finds(NodeReport node, Set<String> paths) {
        return "It finds what %s has in %s: no files are copied or deleted."
                .formatted(node.name(), String.join(", ", paths));
    }

    static IllegalArgumentException lacks(NodeReport node, String what) {
        return new IllegalArgumentException(
                "%s has no copy of %s. Import one there, or add --empty.".formatted(node.name(), what));
    }

    static void refuseShared(List<Located> emptied) {
        List<Located> shared = emptied.stream()
                .filter(one -> UndeployedData.isShared(one.copy().name()))
                .toList();
        if (!shared.isEmpty()) {
            throw new IllegalArgumentException(
                    "--empty does not replace a shared volume. Remove %s first, or omit --empty."
                            .formatted(described(shared)));
        }
    }

    private String volumePlan(Deployment deployment, int replica, NodeReport node, boolean empty) {
        List<Located> usable = usable(deployment);
        List<Located> chosen =
                usable.stream().filter(one -> one.peer().equals(node.peer())).toList();
        if (!empty && chosen.isEmpty()) {
            throw new IllegalArgumentException("%s has no volume of %s. Import one there, or add --empty."
                    .formatted(node.name(), deployment.instance()));
        }
        if (empty) {
            refuseShared(chosen);
        }
        List<String> owners = owners(deployment, replica);
        String left = described(usable.stream()
                .filter(one -> one.peer().equals(node.peer()) ? empty : owners.contains(one.peer()))
                .toList());
        return (empty ? "start empty on " + node.name() : "run from " + described(chosen))
                + (left.isEmpty() ? "." : ", without what was written to %s. That copy is kept.".formatted(left))
                + lacking(deployment, node).stream()
                        .filter(_ -> !empty)
                        .map(" %s is not on that node, and starts empty."::formatted)
                        .collect(Collectors.joining());
    }

    private static Stream<String> localVolumes(Deployment deployment) {
        return deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.LOCAL)
                .map(volume -> VolumeName.of(deployment, volume).toString());
    }

    private List<String> lacking(Deployment deployment, NodeReport node) {
        List<Located> usable = usable(deployment);
        return localVolumes(deployment)
                .filter(name -> usable.stream()
                        .noneMatch(one -> one.peer().equals(node.peer())
                                && one.copy().name().equals(name)))
                .toList();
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
