package network.mycelium.containers.core;

import java.util.List;
import network.mycelium.containers.core.Deployment.Program;

/// An init container or a sidecar.
///
/// @param name a DNS label, unique in its deployment
public record Companion(
        String name, String image, Program program, List<VolumeMount> mounts, Resources resources, Probes probes) {
    /// Begins the target of each volume of a deployment that the main container does not mount.
    public static final String PRIVATE = "/.companions/";

    /// @param volume the target of one of [Deployment#volumes()]
    /// @param target where this container sees it
    public record VolumeMount(String volume, String target, boolean readOnly) {}
}
