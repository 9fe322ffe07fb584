package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.util.List;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.volumes.VolumeStore;

/// Finds the replicated volumes that once had data, of which no member has a copy now.
///
/// @param inventory the copies and local volumes that all nodes last reported
public record LostVolumes(ReplicatedCopies copies, List<Located> inventory) {
    public boolean isLost(String name, VolumeRecord record) throws IOException {
        List<String> names = List.of(name, VolumeStore.imported(name));
        List<String> holders = inventory.stream()
                .filter(one -> names.contains(one.copy().name()))
                .map(Located::peer)
                .toList();
        return (record.exists() || (record.version() == 0 && !holders.isEmpty()))
                && !copies.has(name)
                && !copies.store.hasLocalVolume(name)
                && !copies.store.hasLocalVolume(VolumeStore.imported(name))
                && holders.stream().noneMatch(copies.nodes::isMember)
                && record.inSync().stream()
                        .noneMatch(peer -> !peer.equals(copies.nodes.self()) && copies.nodes.isMember(peer));
    }

    /// The ways out, for the operator.
    public static String remedy(String name) {
        return "`volume import` loads its data, and `volume remove %s` starts it empty".formatted(name);
    }
}
