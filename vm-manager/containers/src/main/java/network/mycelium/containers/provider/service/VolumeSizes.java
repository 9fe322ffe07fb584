package network.mycelium.containers.provider.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.VolumeName;

/// The sizes of the current local volumes, as their nodes report them.
///
/// @param bytes by the names of the volumes
record VolumeSizes(Map<String, Long> bytes) {
    static VolumeSizes of(List<Located> copies) {
        return new VolumeSizes(copies.stream()
                .filter(one -> one.role() == Role.CURRENT && one.copy().kind().equals(PinnedVolumes.KIND))
                .collect(Collectors.toMap(
                        one -> one.copy().name(), one -> one.copy().capacity(), Math::min)));
    }

    /// See [network.mycelium.containers.DeploymentStatus#volumeSizes].
    Map<String, Long> of(Deployment deployment) {
        Map<String, Long> sizes = new HashMap<>();
        for (Volume volume : deployment.volumes()) {
            if (volume.kind() != Volume.Kind.LOCAL) {
                continue;
            }
            if (!deployment.replication().stateful()) {
                find(VolumeName.of(deployment, volume)).ifPresent(size -> sizes.put(volume.source(), size));
                continue;
            }
            for (int ordinal = 0; ordinal < deployment.replicas(); ordinal++) {
                String key = volume.source() + "/" + ordinal;
                find(new VolumeName(deployment.instance() + "." + ordinal, volume.source()))
                        .ifPresent(size -> sizes.put(key, size));
            }
        }
        return Map.copyOf(sizes);
    }

    private Optional<Long> find(VolumeName name) {
        return Optional.ofNullable(bytes.get(name.toString()));
    }
}
