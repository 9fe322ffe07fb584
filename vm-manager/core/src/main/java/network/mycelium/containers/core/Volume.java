package network.mycelium.containers.core;

/// Files that outlive the image, or must not be in it.
///
/// @param source a path of the node, or the name of a volume; a memory volume has a name only to be shared in a pod
/// @param target where the container sees it
/// @param encrypted whether only nodes that run the deployment can read what is stored
/// @param shared whether a local volume belongs to the namespace, so that its other deployments can mount it
public record Volume(Kind kind, String source, String target, boolean readOnly, boolean encrypted, boolean shared) {
    private static final String SHARED = ".shared.volumes";

    /// A volume of one deployment.
    public Volume(Kind kind, String source, String target, boolean readOnly, boolean encrypted) {
        this(kind, source, target, readOnly, encrypted, false);
    }

    /// What stands for the deployment in the names of a namespace's shared volumes. No deployment can have this name.
    public static String sharedOwner(String namespace) {
        return namespace + SHARED;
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
        MEMORY
    }

    /// The same volume at another target.
    public Volume at(String other) {
        return new Volume(kind, source, other, readOnly, encrypted, shared);
    }
}
