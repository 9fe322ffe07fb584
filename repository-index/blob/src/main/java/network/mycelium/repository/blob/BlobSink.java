package network.mycelium.repository.blob;

import java.io.IOException;
import java.io.InputStream;

/// Receives a file from its first byte to its last, and verifies it as a whole. One thread at a time.
public interface BlobSink {
    /// The bytes that it has, including those of an earlier download.
    long size() throws IOException;

    void append(InputStream bytes) throws IOException;

    /// Stores the complete file if it matches its digest.
    ///
    /// @return false if it does not match; the sink is then empty
    boolean commit() throws IOException;

    /// Empties the sink.
    void discard() throws IOException;
}
