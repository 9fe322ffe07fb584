package network.mycelium.spores.core.raft;

import java.io.ByteArrayOutputStream;
import java.util.zip.CRC32C;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;

/// A snapshot that comes in parts. A part that is not the next one is left out, and parts that do not give the promised
/// checksum begin again.
final class SnapshotAssembly {
    private final SnapshotChunk first;
    private final ByteArrayOutputStream data = new ByteArrayOutputStream();
    private final CRC32C checksum = new CRC32C();

    SnapshotAssembly(SnapshotChunk chunk) {
        this.first = chunk;
    }

    boolean isOf(SnapshotChunk chunk) {
        return chunk.index() == first.index()
                && chunk.lastTerm() == first.lastTerm()
                && chunk.size() == first.size()
                && chunk.checksum() == first.checksum();
    }

    /// Offset of the part that is wanted next.
    int next() {
        return data.size();
    }

    void add(SnapshotChunk chunk) {
        if (chunk.offset() != next() || next() + chunk.data().length > first.size()) {
            return;
        }
        data.writeBytes(chunk.data());
        checksum.update(chunk.data());
        if (next() == first.size() && !isComplete()) {
            data.reset();
            checksum.reset();
        }
    }

    boolean isComplete() {
        return next() == first.size() && checksum.getValue() == first.checksum();
    }

    Snapshot snapshot() {
        return new Snapshot(first.index(), first.lastTerm(), first.configuration(), data.toByteArray());
    }
}
