package network.mycelium.telemetry.stream;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/// Reads a stream in order. It fetches messages only during [#next], so a slow reader holds no memory and delays no
/// other reader. For one thread, except that any thread may close it.
@ProviderType
public interface StreamReader extends AutoCloseable {
    /// The offset of the next message to read.
    long offset();

    /// Returns the next messages, and waits if there are none yet. Each offset is returned or counted as missed once.
    ///
    /// @param timeout the longest wait for a message; at most ten seconds of it are used
    /// @return a batch without messages after the timeout
    /// @throws StreamException after `UNREACHABLE`, the next call reconnects and resumes at the same offset
    StreamBatch next(Duration timeout) throws InterruptedException;

    /// Releases the connection. Later calls of [#next] fail with `CLOSED`.
    @Override
    void close();
}
