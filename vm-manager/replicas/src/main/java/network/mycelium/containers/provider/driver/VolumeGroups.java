package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.secrets.Tool;

/// Lets the group `setup.fsGroup` write to a replica's volumes.
final class VolumeGroups {
    /// Set-group-ID, and all permissions for the group.
    private static final int SHARED_DIRECTORY = 02070;

    private VolumeGroups() {}

    /// @param mounts one for each volume of the deployment, in the same order
    static void grant(Deployment deployment, List<Mount> mounts) throws IOException {
        if (deployment.setup().fsGroup().isEmpty()) {
            return;
        }
        for (int i = 0; i < deployment.volumes().size(); i++) {
            Volume volume = deployment.volumes().get(i);
            if (volume.kind() != Volume.Kind.HOST && volume.kind() != Volume.Kind.MEMORY && !volume.readOnly()) {
                grant(mounts.get(i).source(), deployment.setup().fsGroup().get().intValue(), !volume.shared());
            }
        }
    }

    /// The root changes last, so an interrupted change is repeated.
    ///
    /// @param recursive false if other containers may be running, which could redirect the change with links
    private static void grant(Path root, int group, boolean recursive) throws IOException {
        int mode = (int) Files.getAttribute(root, "unix:mode") & 07777;
        if ((int) Files.getAttribute(root, "unix:gid") == group && (mode & SHARED_DIRECTORY) == SHARED_DIRECTORY) {
            return;
        }
        if (recursive) {
            Tool.run(List.of("chgrp", "-R", "-h", "-P", "+" + group, root.toString()));
            Tool.run(List.of("chmod", "-R", "g+rwX", root.toString()));
        }
        Files.setAttribute(root, "unix:gid", group);
        Files.setAttribute(root, "unix:mode", mode | SHARED_DIRECTORY);
    }
}
