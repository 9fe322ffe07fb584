package network.mycelium.repository;

import java.io.IOException;
import java.nio.file.Path;
import org.osgi.annotation.versioning.ConsumerType;

/// Creates deltas between versions of a bundle. The component `delta` registers this service; while it is there, the
/// [Publisher] lists deltas in the index. Thread-safe.
///
/// @since 1.5
@ConsumerType
public interface DeltaEncoder {
    /// Writes the delta that turns `base` into `target`. Blocks, and ends when its thread is interrupted.
    ///
    /// @param delta a new file; the caller moves or deletes it
    /// @return false if there is no useful delta
    boolean encode(Path base, Path target, Path delta) throws IOException;
}
