package network.mycelium.containers.machines.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import network.mycelium.ram.GuestDisk.Range;

/// What a [DiskServer] serves. Thread-safe.
public interface BlockDevice {
    long bytes();

    void read(long offset, ByteBuffer into) throws IOException;

    void write(long offset, ByteBuffer from) throws IOException;

    /// Makes a range read as zeros.
    void zero(Range range) throws IOException;

    /// The client no longer needs a range.
    void discard(Range range) throws IOException;

    /// Makes all completed changes survive a power cut.
    void flush() throws IOException;

    /// Whether a change has failed for lack of disk space.
    boolean full() throws IOException;
}
