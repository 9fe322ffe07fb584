package network.mycelium.containers.images.fetch;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.ImageSource.Download;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.repository.blob.BlobSink;

/// Where images come from. Threading: many calls at once.
public interface Origin {
    /// What a name means.
    ///
    /// @param content the document itself, where it came with the answer; else empty, to be fetched as a blob
    record Found(Descriptor image, Optional<byte[]> content) {}

    /// @return empty if it does not know the name
    Optional<Found> find(Reference reference) throws IOException;

    /// Completes a blob in the sink, if this origin has a faster way than [#open].
    default Download download(Descriptor blob, BlobSink sink) throws IOException {
        return Download.INCOMPLETE;
    }

    /// A blob from a byte on.
    ///
    /// @param reference of the image that it belongs to
    /// @return empty if it does not have it
    Optional<InputStream> open(Reference reference, Descriptor blob, long offset) throws IOException;

    /// What people call it.
    @Override
    String toString();
}
