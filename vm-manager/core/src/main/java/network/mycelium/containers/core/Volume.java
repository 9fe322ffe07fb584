package network.mycelium.containers.core;

import java.util.Optional;
import java.util.stream.Stream;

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
        Optional<Mirroring> mirroring,
        Options options) {
    /// The sources of the replicated volumes that are a VM's disks begin with this. They hold no file system of ours.
    public static final String VM = "vm.";

    public static final String VM_DISK = VM + "disk";
    public static final String VM_UEFI = VM + "uefi";
    /// Stands for the namespace of a shared volume that belongs to none.
    public static final String GLOBAL = "*";

    private static final String GLOBAL_OWNER = "global.named.volumes";
    private static final String SHARED = ".shared.volumes";

    /// What applies to some kinds only.
    ///
    /// @param pin whether a host path may bind its replica to a node; see [HostMounts]
    /// @param sizeMiB that a local volume has at least; 0 for the node's default
    /// @param namespace that a shared volume belongs to, or [#GLOBAL]; empty for that of the deployment
    /// @param onDisk whether a memory volume is on the node's disk instead
    public record Options(boolean pin, long sizeMiB, String namespace, boolean onDisk) {
        public static final Options DEFAULT = new Options(true, 0, "", false);
    }

    /// With the default options.
    public Volume(
            Kind kind,
            String source,
            String target,
            boolean readOnly,
            boolean encrypted,
            boolean shared,
            Optional<Mirroring> mirroring) {
        this(kind, source, target, readOnly, encrypted, shared, mirroring, Options.DEFAULT);
    }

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
        return namespace.equals(GLOBAL) ? GLOBAL_OWNER : namespace + SHARED;
    }

    /// The inverse of [#sharedOwner]; empty for an instance.
    public static Optional<String> sharedIn(String owner) {
        return Stream.of(GLOBAL, owner.split("\\.", 2)[0])
                .filter(one -> sharedOwner(one).equals(owner))
                .findFirst();
    }

    /// The namespace that it belongs to, or [#GLOBAL].
    public String namespace(Deployment deployment) {
        return options.namespace.isEmpty() ? deployment.namespace() : options.namespace;
    }

    public static String vmDataDisk(String name) {
        return VM_DISK + "." + name;
    }

    /// The instance that the volume belongs to.
    public String owner(Deployment deployment) {
        return shared ? sharedOwner(namespace(deployment)) : deployment.instance();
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
        return new Volume(kind, source, other, readOnly, encrypted, shared, mirroring, options);
    }

    /// The ID of a container is a hash of this text, so that of the other kinds never changes.
    @Override
    public String toString() {
        return "Volume[kind=%s, source=%s, target=%s, readOnly=%s, encrypted=%s, shared=%s%s%s]"
                .formatted(
                        kind,
                        source,
                        target,
                        readOnly,
                        encrypted,
                        shared,
                        mirroring.map(one -> ", " + one).orElse(""),
                        options.equals(Options.DEFAULT) ? "" : ", " + options);
    }
}
