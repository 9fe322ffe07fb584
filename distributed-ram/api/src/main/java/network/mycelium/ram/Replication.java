package network.mycelium.ram;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// Replicates guests of this node to standbys on other members. A thread-safe service.
///
/// When the primary dies, the backup's [GuestHost] runs the guest. Its new owner then requests a new backup, as for any
/// other guest.
@ProviderType
public interface Replication {
    /// Starts to replicate a guest, which keeps running. [Replica#status] reports the progress.
    ///
    /// @throws IOException in one line for people, if the guest is replicated already, or the member takes no copy
    Replica replicate(Guest guest, PeerId backup, Owner owner) throws IOException;

    /// Call this for a guest that kept running while this node's process restarted, before releasing any of its
    /// output. If it had a standby, it may have failed over: its output is buffered, and its owner is notified of
    /// the outcome.
    ///
    /// @return false if it had no copy, and may be heard
    boolean reclaim(Guest guest, Owner owner) throws IOException;

    /// The guests of this node that are replicated.
    List<Replica> replicas();

    /// A library with which a guest's program is best started, by `LD_PRELOAD`; `MYCELIUM_MEMORY` then names the file
    /// of
    /// its memory, as the program sees it. With it the kernel tells which pages were written; without it they are
    /// compared. Empty if there is none for this machine.
    Optional<Path> library();

    /// Runs a guest on this node and is notified of the outcome of its replication. Must not block.
    interface Owner {
        /// Whether the guest may run here at this moment. While it may not, its backup is not told that all is well.
        default boolean mayRun() {
            return true;
        }

        /// The guest continues here without a standby.
        ///
        /// @param why for people
        void unprotected(String why);

        /// The guest has resumed elsewhere. The owner must stop the paused one here, whose buffered output was
        /// never released.
        void moved();

        /// The guest [has failed][Guest#hasFailed] here, and the owner must stop it. The backup may fail to
        /// take over; the disk here is then the only one left.
        default void failed() {
            moved();
        }
    }
}
