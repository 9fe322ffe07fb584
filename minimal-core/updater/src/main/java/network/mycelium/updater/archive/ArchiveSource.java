package network.mycelium.updater.archive;

import java.io.IOException;
import java.util.function.Consumer;

/// Gives this node the archive of a version.
public interface ArchiveSource {
    /// Blocks while it downloads. The archive is not verified.
    ///
    /// @param progress receives a few words now and then
    /// @throws RefusedArchiveException if there is none for this node's platform
    SignedArchive fetch(String version, Consumer<String> progress) throws IOException;

    /// The last archive is no longer needed.
    default void release() {}
}
