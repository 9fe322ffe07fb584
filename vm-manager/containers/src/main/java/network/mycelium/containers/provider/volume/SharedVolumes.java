package network.mycelium.containers.provider.volume;

import java.util.Collection;
import java.util.List;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directive.Directed;

/// Keeps the deployments of a namespace on one copy of their shared volumes. The scheduler places them together, but
/// two operators may deploy at once, and a node with the data may be unreachable.
record SharedVolumes(InstanceStates states, String node) {
    /// @param users the deployments of its namespace that mount shared volumes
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
                .filter(name -> !here.contains(name))
                .toList();
        if (start == Start.EMPTY || absent.isEmpty()) {
            return;
        }
        for (Located copy : states.copies()) {
            if (!copy.peer().equals(node) && absent.contains(copy.copy().name())) {
                throw new StateUnavailableException("its shared volume %s is on %s; see `volume choose`"
                        .formatted(copy.copy().name(), copy.node()));
            }
        }
    }
}
