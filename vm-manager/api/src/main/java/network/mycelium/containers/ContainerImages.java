package network.mycelium.containers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// The images on this node, which it also serves to other nodes. A service of the component `containers`; thread-safe.
///
/// Each method throws [IllegalArgumentException] for an invalid image reference.
@ProviderType
public interface ContainerImages {
    /// One tag of an image. Immutable.
    @ProviderType
    interface StoredImage {
        /// Its name and tag.
        String reference();

        /// `sha256:` and the hash of its manifest.
        String digest();

        /// When it was last used.
        Instant lastUsed();

        /// Whether it is retained even if disk space is short.
        boolean isPinned();
    }

    /// All tags on this node.
    List<StoredImage> list();

    /// Downloads an image from other nodes or its registry, and unpacks it.
    ///
    /// @param warnings receives a warning if the image may be outdated
    /// @return its reference with the digest
    String pull(String reference, Consumer<String> warnings) throws IOException;

    /// Imports an OCI layout or archive, or the output of `docker save`. The component then stays loaded until an
    /// operator unloads it, because this node may have the only copy.
    ///
    /// @return its reference with the digest
    String importFrom(Path file, String reference) throws IOException;

    /// Removes a tag, and the image if no other tag refers to it.
    ///
    /// @return false if there is no such tag
    boolean remove(String reference) throws IOException;
}
