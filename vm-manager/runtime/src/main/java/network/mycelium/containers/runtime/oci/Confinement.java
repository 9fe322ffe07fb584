package network.mycelium.containers.runtime.oci;

import java.util.Optional;

/// What the host's security module applies to one container.
///
/// @param profile of AppArmor, which is loaded
/// @param labels of SELinux
public record Confinement(Optional<String> profile, Optional<Labels> labels) {
    public static final Confinement NONE = new Confinement(Optional.empty(), Optional.empty());

    /// The SELinux contexts of a container's processes, and of its files.
    public record Labels(String process, String file) {}
}
