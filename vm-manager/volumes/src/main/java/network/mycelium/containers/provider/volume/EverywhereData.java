package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.files.AtomicFiles;

/// Finds the data that a restored node lacks for the deployments that run on every node. No binding pins those, so two
/// files list them: one is in the node's backups, and the other stays with the disk. Thread-safe.
public final class EverywhereData {
    private final PathUsers ofNode;
    private final PathUsers ofDisk;
    private final VolumeStore store;

    EverywhereData(Path home, VolumeStore store) {
        this.ofNode = new PathUsers(home.resolve("state/everywhere-users"));
        this.ofDisk = new PathUsers(home.resolve("state/containers/everywhere-users"));
        this.store = store;
    }

    /// The instances that had data on this node before it was restored, and have not started since.
    public synchronized Set<String> restored() throws IOException {
        Set<String> instances = new TreeSet<>(ofNode.all().keySet());
        instances.removeAll(ofDisk.all().keySet());
        return instances;
    }

    /// The host paths and volumes that a deployment waits for.
    public List<String> lacking(Deployment deployment) throws IOException {
        if (!hasData(deployment) || !restored().contains(deployment.instance())) {
            return List.of();
        }
        List<String> lacking = new ArrayList<>(HostMounts.writtenEverywhere(deployment));
        deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.LOCAL)
                .forEach(volume -> lacking.add(VolumeName.of(deployment, volume).toString()));
        lacking.removeAll(store.names());
        return lacking;
    }

    /// Records durably that a deployment runs from what this disk has.
    public synchronized void accept(Deployment deployment) throws IOException {
        if (hasData(deployment)) {
            AtomicFiles.createFolders(ofDisk.file().getParent());
            ofDisk.change(all -> all.put(deployment.instance(), 0L));
            ofNode.change(all -> all.put(deployment.instance(), 0L));
        }
    }

    private static boolean hasData(Deployment deployment) {
        return deployment.replicas() == Deployment.EVERYWHERE
                && (deployment.hasLocalVolume()
                        || !HostMounts.writtenEverywhere(deployment).isEmpty());
    }
}
