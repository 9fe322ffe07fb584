package network.mycelium.containers.core;

import java.util.List;
import java.util.Optional;

/// How a node prepares the containers of a replica where Kubernetes differs from Docker.
///
/// @param replicaName what the names of replicas begin with; empty for the deployment's name
/// @param subdomain the service below which `/etc/hosts` has the full name of a replica; may be empty
/// @param expandVariables whether `$(NAME)` is replaced in projected variables, commands and arguments
/// @param ignoreImageVolumes whether the image's `VOLUME` paths stay in the container's own file system
/// @param nonRoot whether a container is refused unless its user is a number other than 0
/// @param fsGroup the group that may write to the volumes, and that every container is in
/// @param groups further groups of every container
public record ReplicaSetup(
        String replicaName,
        String subdomain,
        boolean expandVariables,
        boolean ignoreImageVolumes,
        boolean nonRoot,
        Optional<Long> fsGroup,
        List<Long> groups,
        List<Projection> projections,
        List<SubPath> subPaths) {
    public static final ReplicaSetup NONE =
            new ReplicaSetup("", "", false, false, false, Optional.empty(), List.of(), List.of(), List.of());

    /// A secret that contains several variables or files, for one container. Its changes restart nothing.
    ///
    /// @param container the name of an init container or a sidecar; empty for the main container
    /// @param target where its files are mounted; empty if it contains variables
    /// @param entry the only file or directory of it that is mounted; empty for all
    public record Projection(String secret, String container, String target, String entry) {}

    /// Narrows one mount of a volume to a directory or file in it.
    ///
    /// @param container the name of an init container or a sidecar; empty for the main container
    /// @param target of that container's mount
    /// @param path relative to the volume, without `.`, `..` and empty names
    public record SubPath(String container, String target, String path) {}

    /// The part of its volume that a container's mount shows; empty for all of it.
    public Optional<String> subPath(String container, String target) {
        return subPaths.stream()
                .filter(one -> one.container.equals(container) && one.target.equals(target))
                .map(SubPath::path)
                .findFirst();
    }
}
