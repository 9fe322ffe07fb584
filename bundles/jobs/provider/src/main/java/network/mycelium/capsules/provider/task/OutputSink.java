package network.mycelium.capsules.provider.task;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.capsules.Outcome;
import network.mycelium.libp2p.multiformats.Cid;

/// Receives a program's output as it appears.
public interface OutputSink {
    OutputSink NONE = (_, _) -> {};

    enum Channel {
        STDOUT,
        STDERR;

        public Optional<Cid> of(Outcome outcome) {
            return this == STDOUT ? outcome.stdout() : outcome.stderr();
        }
    }

    /// @param bytes at most [JobWire#CHUNK_BYTES]; the sink may keep the array
    void write(Channel channel, byte[] bytes) throws IOException;
}
