package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.nio.file.Path;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.volumes.VolumeImage;

/// What a new volume starts with.
@FunctionalInterface
public interface FirstContent {
    /// An empty file system.
    FirstContent EXT4 = (volume, image) -> VolumeImage.format(
            image, volume.encrypted(), volume.mirroring().orElseThrow().bytes());

    /// Creates a file of the volume's size.
    void write(Volume volume, Path image) throws IOException;
}
