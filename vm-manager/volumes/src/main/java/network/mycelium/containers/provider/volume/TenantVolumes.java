package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import network.mycelium.containers.volumes.SizePolicy;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.containers.volumes.VolumeStore;

/// Gives the volumes of a tenant the size that its quota counts. Volumes outlive their deployments, so it also limits
/// the sum of a tenant's volumes on this node.
record TenantVolumes(VolumeStore store, Function<String, Optional<Quota>> quotas) implements SizePolicy {
    @Override
    public long of(String name, long usual) throws IOException {
        String namespace = namespace(name);
        Optional<Quota> quota = quotas.apply(namespace);
        if (quota.isEmpty()) {
            return usual;
        }
        long size = quota.get().volumeSize();
        Long limit = quota.get().limits().get(Resource.VOLUMES);
        // A volume that is being restored replaces one that is already counted.
        if (limit != null && VolumeName.parse(name).isPresent()) {
            long present = store.describe().stream()
                    .filter(volume -> namespace(volume.name()).equals(namespace))
                    .mapToLong(VolumeInfo::capacity)
                    .sum();
            if (present + size > limit) {
                throw new IOException(
                        "the volume quota of the namespace %s is %s, and its volumes on this node have %s: see `volume list` for retained ones"
                                .formatted(namespace, Resource.VOLUMES.show(limit), Resource.VOLUMES.show(present)));
            }
        }
        return size;
    }

    @Override
    public long most(String name) {
        return quotas.apply(namespace(name)).map(Quota::volumeSize).orElse(Long.MAX_VALUE);
    }

    /// The same limit for the replicated volumes of a tenant on all nodes.
    ///
    /// @param bytes of all copies of a new one
    void checkReplicated(String name, long bytes, List<StateCopy> copies) throws IOException {
        String namespace = namespace(name);
        Optional<Long> limit =
                quotas.apply(namespace).map(quota -> quota.limits().get(Resource.VOLUMES));
        long present = copies.stream()
                .filter(copy ->
                        !copy.name().equals(name) && namespace(copy.name()).equals(namespace))
                .mapToLong(StateCopy::capacity)
                .sum();
        if (limit.isPresent() && present + bytes > limit.get()) {
            throw new IOException(
                    "the volume quota of the namespace %s is %s, and its replicated volumes have %s: see `volume list`"
                            .formatted(namespace, Resource.VOLUMES.show(limit.get()), Resource.VOLUMES.show(present)));
        }
    }

    /// The owner of a volume is `NAME[.NAMESPACE][.ORDINAL]`, or `NAMESPACE.shared.volumes`.
    private static String namespace(String volume) {
        String owner = volume.split("_", 2)[0];
        String[] parts = owner.split("\\.", -1);
        return Volume.sharedIn(owner).orElse(parts.length == 1 ? Deployment.DEFAULT_NAMESPACE : parts[1]);
    }
}
