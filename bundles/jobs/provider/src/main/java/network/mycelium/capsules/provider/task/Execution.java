package network.mycelium.capsules.provider.task;

import com.google.protobuf.ByteString;
import java.io.IOException;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.core.job.Commitment;

/// A task that has run, on this node or another. Closing it releases its output. Not thread-safe.
public interface Execution extends AutoCloseable {

    /// @param salt of the commitment
    record Reveal(Capsule result, ByteString salt, boolean hostDependent) {}

    Commitment commitment();

    /// Publishes the output, and returns the signed result. The result is verified and stored.
    Reveal reveal() throws TaskFailure, IOException, InterruptedException;

    @Override
    void close();
}
