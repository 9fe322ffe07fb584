package network.mycelium.ram;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.osgi.annotation.versioning.ConsumerType;

/// A VM that is ready to resume another node's guest. Not thread-safe.
@ConsumerType
public interface Standby extends AutoCloseable {
    /// Its memory, as an in-memory file of the right size. Replication writes into it.
    Path memory();

    /// Changes its disk.
    void write(long offset, ByteBuffer data) throws IOException;

    void zero(GuestDisk.Range range) throws IOException;

    /// Has it run, from these devices and what stands in memory and on the disk. It answers at the guest's address
    /// then.
    ///
    /// @param devices as [Guest#devices] gave it
    Guest resume(byte[] devices) throws IOException;

    /// The guest's state is complete, so it can resume from now on. Must not block.
    default void complete() {}

    /// Whether it can still resume the guest. Otherwise it is discarded, and the primary seeks another backup.
    /// Called often: must return at once.
    default boolean isReady() {
        return true;
    }

    /// Whether the resumed guest has a right to run other than the fencing lease of its failover, which is held
    /// until then. Called often: must return at once.
    default boolean isSettled() {
        return true;
    }

    /// Gives it up, with all that it has. Does nothing to a guest that runs.
    @Override
    void close();
}
