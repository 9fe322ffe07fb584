package network.mycelium.containers.provider.volume;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directive.Directed;

/// Keeps deployments on one copy of their shared volumes. The scheduler places them together, but
/// two operators may deploy at once, and a node with the data may be unreachable.
public record SharedVolumes(InstanceStates states, String node) {
    /// The shared volumes and host paths of a deployment.
    public static List<SharedData> data(Deployment deployment) {
        return Stream.concat(
                        deployment.volumes().stream()
                                .filter(Volume::shared)
                                .map(volume -> new SharedData(
                                        VolumeName.of(deployment, volume).toString(), true)),
                        HostMounts.of(deployment).entrySet().stream()
                                .map(path -> new SharedData(path.getKey(), path.getValue())))
                .distinct()
                .toList();
    }

    public static boolean shareVolume(Deployment one, Deployment other) {
        return one.volumes().stream()
                .anyMatch(volume ->
                        volume.shared() && VolumeName.of(one, volume).in(other).isPresent());
    }

    /// Whether two deployments mount the same shared volume, or one writes to a host path that the other mounts.
    public static boolean areTied(Deployment one, Deployment other) {
        List<SharedData> theirs = data(other);
        return data(one).stream()
                .anyMatch(own ->
                        theirs.stream().anyMatch(each -> own.overlaps(each.name()) && (own.pins() || each.pins())));
    }

    /// Whether an operator chose that a shared volume starts empty on this node.
    boolean startsEmpty(String name) {
        return states.bindings(name).stream().anyMatch(one -> one.owner().equals(node) && one.start() == Start.EMPTY);
    }

    /// Whether that is so for each local volume of a deployment.
    boolean startsEmpty(Deployment deployment) {
        return deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.LOCAL)
                .allMatch(
                        volume -> startsEmpty(VolumeName.of(deployment, volume).toString()));
    }

    /// @param users the deployments that mount one of its shared volumes
    /// @param here the names of this node's volumes
    /// @throws StateUnavailableException if starting here would make two copies diverge
    void check(Deployment deployment, Start start, List<Deployment> users, Collection<String> here)
            throws StateUnavailableException {
        for (Deployment user : users) {
            if (states.bindings(Directed.COMPONENT + "/" + user.instance()).stream()
                    .anyMatch(one -> one.replica() == 0 && !one.owner().equals(node))) {
                throw new StateUnavailableException(
                        "%s has the shared volumes on another node; select one node with `volume choose %s NODE`"
                                .formatted(user.instance(), deployment.instance()));
            }
        }
        List<String> absent = deployment.volumes().stream()
                .filter(Volume::shared)
                .map(volume -> VolumeName.of(deployment, volume).toString())
                .filter(name -> !here.contains(name) && !startsEmpty(name))
                .toList();
        if (start == Start.EMPTY || absent.isEmpty()) {
            return;
        }
        for (Located copy : states.copies()) {
            if (!copy.peer().equals(node) && absent.contains(copy.copy().name())) {
                throw new StateUnavailableException(
                        "its shared volume %s is on %s; select a copy with `volume choose %1$s NODE`, or add --empty"
                                .formatted(copy.copy().name(), copy.node()));
            }
        }
    }
}
