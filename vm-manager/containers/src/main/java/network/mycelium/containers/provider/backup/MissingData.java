package network.mycelium.containers.provider.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.DiskBackups;
import network.mycelium.containers.provider.replicated.LostVolumes;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;
import network.mycelium.containers.provider.volume.PinnedPaths;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.provider.volume.Volumes;

/// Names the data that workloads wait for after a restore, because no backup had it, and the items that
/// this node has no place for.
record MissingData(Volumes volumes, ReplicatedCopies copies, DiskBackups disks, DataOwners owners) {
    /// See [network.mycelium.node.backup.BackupPart#missing].
    List<String> find(List<String> stored, String node) throws IOException {
        Set<String> expected = new HashSet<>(volumes.store().names());
        for (String item : stored) {
            expected.add(item.replaceFirst("^[^/]*/([^/]*).*", "$1"));
        }
        Set<String> lines = new TreeSet<>();
        for (Deployment deployment : owners.pinned().deployed()) {
            lines.addAll(replicated(deployment, expected));
            lines.addAll(everywhere(deployment, stored, node));
            List<StateBinding> replicas = owners.states().bindings(Directed.COMPONENT + "/" + deployment.instance());
            for (StateBinding replica : replicas) {
                if (waits(replica) && replica.replica() < Math.max(1, deployment.replicas())) {
                    // A node has one replica of a deployment.
                    String where = replicas.size() == 1 ? node : "NODE --replica " + (replica.replica() + 1);
                    lines.addAll(local(deployment, replica, where, expected));
                }
            }
        }
        lines.addAll(undeployedPaths(node));
        List<ItemName> items = new ArrayList<>();
        for (String item : stored) {
            if (item.startsWith("volume/") || item.startsWith("disk/")) {
                items.add(ItemName.parse(item));
            }
        }
        lines.addAll(new OtherCopies(owners::isOfLostNode, owners::users).find(items));
        return List.copyOf(lines);
    }

    private List<String> everywhere(Deployment deployment, List<String> stored, String node) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String name : owners.pinned().everywhere().lacking(deployment)) {
            if (name.startsWith("/")) {
                lines.add(hostPath(name, deployment.instance(), node));
            } else if (!hasOwn(stored, name)) {
                lines.add("%s of this node is in no backup: `volume choose %1$s %s --empty` starts it empty."
                        .formatted(name, node));
            }
        }
        return lines;
    }

    private boolean hasOwn(List<String> stored, String volume) throws IOException {
        for (String item : stored) {
            if (item.startsWith("volume/" + volume + "/") && !owners.isOfLostNode(ItemName.parse(item))) {
                return true;
            }
        }
        return false;
    }

    private boolean waits(StateBinding replica) {
        return replica.owner().equals(owners.self())
                ? replica.start() == StateBinding.Start.EXISTING
                : !owners.isOtherMember(replica.owner());
    }

    private List<String> replicated(Deployment deployment, Set<String> expected) throws IOException {
        List<String> lines = new ArrayList<>();
        var lost = new LostVolumes(copies, owners.states().copies());
        for (String name : names(deployment, Volume.Kind.REPLICATED)) {
            if (!expected.contains(name) && lost.isLost(name, copies.record(name))) {
                lines.add("%s is in no backup: %s.".formatted(name, LostVolumes.remedy(name)));
            }
        }
        return lines;
    }

    private List<String> local(Deployment deployment, StateBinding replica, String where, Set<String> expected)
            throws IOException {
        String instance = deployment.instance();
        List<String> lines = new ArrayList<>();
        for (String name : names(deployment, Volume.Kind.LOCAL)) {
            if (!expected.contains(name)) {
                lines.add(
                        "%s is in no backup: `volume choose %1$s %s --empty` starts it empty.".formatted(name, where));
            }
        }
        if (deployment.machine().isPresent()
                && !deployment.hasReplicatedVolume()
                && !expected.contains(instance)
                && !disks.has(instance)) {
            lines.add("The disk of %s is in no backup: `vm reset %1$s` starts it from its image.".formatted(instance));
        }
        boolean hasRun = replica.owner().equals(owners.self())
                && volumes.paths().all().stream().anyMatch(one -> one.instance().equals(instance));
        if (deployment.writesHostPath() && !hasRun) {
            lines.add(hostPath(String.join(", ", HostMounts.written(deployment)), instance, where));
        }
        return lines;
    }

    private List<String> undeployedPaths(String node) {
        InstanceStates states = owners.states();
        return states.copies().stream()
                .filter(one -> one.copy().kind().equals(PinnedPaths.KIND) && one.role() == Role.CURRENT)
                .filter(one -> !one.peer().equals(owners.self()) && !owners.isOtherMember(one.peer()))
                .map(one -> one.copy())
                .filter(copy -> !states.bindings(copy.key()).isEmpty())
                .filter(copy -> owners.pinned()
                        .deployed(copy.key().substring(copy.key().indexOf('/') + 1))
                        .isEmpty())
                .map(copy -> hostPath(copy.name(), copy.name(), node))
                .toList();
    }

    private static String hostPath(String paths, String chosen, String where) {
        return "No backup has the host path %s: copy the files, and run `volume choose %s %s`."
                .formatted(paths, chosen, where);
    }

    private static List<String> names(Deployment deployment, Volume.Kind kind) {
        return deployment.volumes().stream()
                .filter(volume -> volume.kind() == kind)
                .map(volume -> VolumeName.of(deployment, volume).toString())
                .toList();
    }
}
