package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestOutput;

/// A machine's disk and network, on the node's side.
public interface Devices extends AutoCloseable {
    GuestDisk disk();

    GuestOutput output();

    /// Identifies the disk and its history to a standby, as JSON values.
    default Map<String, Object> origin() {
        return Map.of();
    }

    /// Changes the disk of a machine that does not run yet.
    void write(long offset, ByteBuffer data) throws IOException;

    void zero(GuestDisk.Range range) throws IOException;

    /// Has what was written before survive a power cut, so that little of that is left when the machine is stopped.
    void flush() throws IOException;

    /// Captures the disk at this moment. The VM is paused, and may resume when this returns.
    ///
    /// @param folder must not exist yet. The factory of these devices knows how to restore from it
    Kept keep(Path folder) throws IOException;

    /// A disk of one moment. Closing it gives it up, if it is not whole.
    interface Kept extends AutoCloseable {
        /// Copies it, and returns when it survives a power cut.
        ///
        /// @return bytes that it takes, about
        long finish() throws IOException;

        @Override
        void close() throws IOException;
    }

    /// Whether the guest responds at its address. A call may send a probe, whose response a later call reports.
    default boolean isGuestUp() {
        return true;
    }

    /// The VM is about to pause, or has resumed. It may not read the packets that arrive in between on this node.
    default void paused(boolean isPaused) {}

    /// Reads all frames that wait in the socket. The VM is paused and sends no more.
    void settle() throws IOException;

    /// The machine runs here from now on: it is reached at its address by this node. A disk that a standby received is
    /// durable when this returns.
    void runs() throws IOException;

    /// Lets go of both. What was written stays for the next process.
    @Override
    void close() throws IOException;

    /// Removes what was written; after [#close].
    void remove() throws IOException;
}
