package network.mycelium.containers.images.store;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import network.mycelium.containers.images.model.Digest;

/// An unpacked layer.
///
/// @param digest of its archive when it is not packed; of the whole stack if it depends on lower layers
/// @param folder the directory with the layer's content
/// @param bytes on the disk, about
/// @param opaque whether nothing of the layers below is to be seen
/// @param implied the directories that its archive has no entry for
/// @param used when it was last wanted
public record Layer(Digest digest, Path folder, long bytes, boolean opaque, List<String> implied, Instant used) {}
