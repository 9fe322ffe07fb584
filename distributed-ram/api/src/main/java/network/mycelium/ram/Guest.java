package network.mycelium.ram;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/// A virtual machine that runs on this node, whose whole state can be taken at one moment: its memory, its devices, its
/// disk, and what it has sent.
///
/// Threading: one thread at a time pauses, reads the devices, and resumes. Each call is bounded in time.
@ConsumerType
public interface Guest {
    /// The same on all nodes.
    String name();

    /// The name by which commands address it.
    default String deployment() {
        return name();
    }

    /// What a [GuestHost] on another node needs to make the same machine. Stays while the guest runs.
    byte[] description();

    GuestMemory memory();

    GuestDisk disk();

    GuestOutput output();

    /// Stops it between two instructions. All that it wrote and sent before has been told when this returns.
    ///
    /// @throws IOException if it does not stop in time, or has ended
    void pause() throws IOException;

    /// The state of its CPUs and devices, without the memory. The guest must be paused.
    byte[] devices() throws IOException;

    void resume() throws IOException;

    /// Whether its VM process has crashed or hangs without being stopped. The guest then fails over to its standby.
    /// Called after a call has failed; it may take as long as a call.
    default boolean hasFailed() {
        return false;
    }
}
