package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Companion.VolumeMount;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.runtime.spec.Mount;

/// Distributes the mounts of a replica among its containers.
///
/// @param volumes one for each volume of the deployment, in the same order
/// @param common what all containers get: name resolution, config and secrets
record PodMounts(Deployment deployment, List<Mount> volumes, List<Mount> common, ReplicaFiles files) {
    List<Mount> main() throws IOException {
        return of(
                "",
                deployment.volumes().stream()
                        .filter(volume -> !volume.target().startsWith(Companion.PRIVATE))
                        .map(volume -> new VolumeMount(volume.target(), volume.target(), volume.readOnly()))
                        .toList());
    }

    /// Parents come first, so that no mount hides another.
    ///
    /// @param container the name of an init container or a sidecar; empty for the main container
    List<Mount> of(String container, List<VolumeMount> wanted) throws IOException {
        List<Mount> mounts = new ArrayList<>(common);
        for (VolumeMount each : wanted) {
            Mount whole = mount(each);
            Optional<String> part = deployment.setup().subPath(container, each.target());
            mounts.add(part.isEmpty() ? whole : part(container + "." + wanted.indexOf(each), each, whole, part.get()));
        }
        mounts.sort(Comparator.comparingInt(mount -> mount.target().split("/+").length));
        return mounts;
    }

    /// Nothing is created in a network volume that this replica only reads.
    private Mount part(String name, VolumeMount wanted, Mount whole, String path) throws IOException {
        Volume volume = deployment.volumes().get(index(wanted));
        boolean create = volume.kind() != Volume.Kind.NETWORK || !volume.readOnly();
        return new Mount(files.subPath(name, whole, path, create), whole.target(), whole.readOnly(), false);
    }

    private int index(VolumeMount wanted) {
        return deployment.volumes().stream().map(Volume::target).toList().indexOf(wanted.volume());
    }

    private Mount mount(VolumeMount wanted) throws IOException {
        int index = index(wanted);
        Volume volume = deployment.volumes().get(index);
        Mount held = volumes.get(index);
        if (volume.kind() != Volume.Kind.MEMORY) {
            boolean isImmutable =
                    held.readOnly() && volume.kind() != Volume.Kind.LOCAL && volume.kind() != Volume.Kind.REPLICATED;
            return new Mount(held.source(), wanted.target(), wanted.readOnly() || isImmutable, false);
        }
        if (volume.source().isEmpty()) {
            return Mount.inMemory(wanted.target());
        }
        if (volume.options().onDisk()) {
            return new Mount(files.diskVolume(volume.source()), wanted.target(), wanted.readOnly(), false);
        }
        String size = Specs.limits(deployment.resources()).tmpfsSize();
        return new Mount(files.memoryVolume(volume.source(), size), wanted.target(), wanted.readOnly(), false);
    }
}
