package network.mycelium.containers.images.members;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.repository.blob.BlobProtocol;
import network.mycelium.repository.blob.BlobServer;

/// The blob protocol for images. It has its own ID, because not every member may read them.
public final class ImageBlobs {
    public static final String ID = "/mycelium/image-blobs/1";

    /// Blobs of up to 1 PiB, by SHA-256 or SHA-512.
    public static final BlobProtocol PROTOCOL = new BlobProtocol(ID, 1L << 50, Set.of(32, 64));

    private ImageBlobs() {}

    /// Serves the verified blobs of a store. The caller checks each peer's access.
    public static BlobServer server(ImageStore store) {
        BlobServer.Shelf shelf = digest -> {
            Optional<Path> file = store.blob(new Digest(digest));
            return file.isEmpty() ? Optional.empty() : Optional.of(Files.newByteChannel(file.get()));
        };
        return new BlobServer(PROTOCOL, shelf, _ -> Optional.empty());
    }
}
