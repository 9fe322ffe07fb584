package network.mycelium.containers.core;

import java.util.Optional;

/// Files that outlive the image, or must not be in it.
///
/// @param source a path of the node, or the name of a volume; a memory volume has a name only to be shared in a pod
/// @param target where the container sees it
/// @param encrypted whether only nodes that run the deployment can read what is stored
/// @param shared whether a local volume belongs to the namespace, so that its other deployments can mount it
/// @param mirroring present for a replicated volume only
public record Volume(
        Kind kind,
        String source,
        String target,
        boolean readOnly,
        boolean encrypted,
        boolean shared,
        Optional<Mirroring> mirroring) {
    /// The sources of the replicated volumes that are a VM's disks begin with this. They hold no file system of ours.
    public static final String VM = "vm.";

    public static final String VM_DISK = VM + "disk";
    public static final String VM_UEFI = VM + "uefi";
    private static final String SHARED = ".shared.volumes";

    /// A volume that is not replicated.
    public Volume(Kind kind, String source, String target, boolean readOnly, boolean encrypted, boolean shared) {
        this(kind, source, target, readOnly, encrypted, shared, Optional.empty());
    }

    /// A volume of one deployment.
    public Volume(Kind kind, String source, String target, boolean readOnly, boolean encrypted) {
        this(kind, source, target, readOnly, encrypted, false);
    }

    /// What stands for the deployment in the names of a namespace's shared volumes. No deployment can have this name.
    public static String sharedOwner(String namespace) {
        return namespace + SHARED;
    }

    public static String vmDataDisk(String name) {
        return VM_DISK + "." + name;
    }

    /// The instance that the volume belongs to.
    public String owner(Deployment deployment) {
        return shared ? sharedOwner(deployment.namespace()) : deployment.instance();
    }

    public enum Kind {
        /// A path of the node, which its operator must have permitted.
        HOST,
        /// A directory on the node, which is retained until an operator removes it.
        LOCAL,
        /// Kept by the network, and found again on whichever node the container runs next.
        NETWORK,
        /// Gone with the container.
        MEMORY,
        /// A file system whose writes go to several nodes, of which any can run the container next.
        REPLICATED
    }

    /// The same volume at another target.
    public Volume at(String other) {
        return new Volume(kind, source, other, readOnly, encrypted, shared, mirroring);
    }

    /// The ID of a container is a hash of this text, so that of the other kinds never changes.
    @Override
    public String toString() {
        return "Volume[kind=%s, source=%s, target=%s, readOnly=%s, encrypted=%s, shared=%s%s]"
                .formatted(
                        kind,
                        source,
                        target,
                        readOnly,
                        encrypted,
                        shared,
                        mirroring.map(one -> ", " + one).orElse(""));
    }
}
