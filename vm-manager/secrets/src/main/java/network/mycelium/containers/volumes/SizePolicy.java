package network.mycelium.containers.volumes;

import java.io.IOException;

/// Decides the size of each new volume.
public interface SizePolicy {
    /// @param usual see [VolumeStore#limit]
    /// @throws IOException if the volume must not be created
    long of(String name, long usual) throws IOException;

    /// The most bytes that a deployment may request for a volume.
    default long most(String name) {
        return Long.MAX_VALUE;
    }
}
