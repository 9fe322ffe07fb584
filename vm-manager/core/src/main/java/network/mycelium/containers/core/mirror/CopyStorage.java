package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The disk of one [Copy]. A power cut leaves each sector that was written since the last [#sync] old or new.
/// [#read] and [#sync] may run beside other calls.
public interface CopyStorage {
    /// The unit in which copies are compared. It divides [#bytes].
    int extentBytes();

    long bytes();

    /// Appends zeros, durably.
    void grow(long bytes) throws IOException;

    void read(long offset, ByteBuffer into) throws IOException;

    void write(long offset, ByteBuffer from) throws IOException;

    void zero(long offset, long length) throws IOException;

    /// The first offset from this one on that may not be zero; [#bytes] if there is none.
    long nextData(long offset) throws IOException;

    /// Makes all earlier writes durable. After a failure, reads return what the disk really has.
    void sync() throws IOException;

    CopyState state();

    FlushHistory history();

    /// Replaces the history and then the state, each atomically and durably.
    void state(CopyState next, FlushHistory history) throws IOException;

    /// Replaces the history atomically. The next [#sync] makes it durable.
    void advance(FlushHistory next) throws IOException;

    /// Whether an extent that was just read may be given to another copy. False while it awaits a repair.
    boolean isUsable(int extent, byte[] content);
}
