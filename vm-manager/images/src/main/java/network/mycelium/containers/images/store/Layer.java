package network.mycelium.containers.images.store;

import java.nio.file.Path;
import java.time.Instant;
import network.mycelium.containers.images.model.Digest;

/// An unpacked layer.
///
/// @param digest of its archive when it is not packed
/// @param folder the directory with the layer's content
/// @param bytes on the disk, about
/// @param opaque whether nothing of the layers below is to be seen
/// @param used when it was last wanted
public record Layer(Digest digest, Path folder, long bytes, boolean opaque, Instant used) {}
