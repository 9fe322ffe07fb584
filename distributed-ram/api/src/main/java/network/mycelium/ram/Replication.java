package network.mycelium.ram;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// Keeps guests of this node ready to go on at another member. A service; safe from any thread.
///
/// When the primary dies, the backup has its [GuestHost] run the guest. Whoever runs guests there asks for a new backup
/// then, as for any other guest.
@ProviderType
public interface Replication {
    /// Begins to replicate a guest. It goes on meanwhile; [Replica#status] tells how far it is.
    ///
    /// @throws IOException in one line for people, if the guest is replicated already, or the member takes no copy
    Replica replicate(Guest guest, PeerId backup, Owner owner) throws IOException;

    /// For a guest that ran on while this node's process was started anew, before anything that it sends is heard. Had
    /// it
    /// a copy elsewhere, it may have gone on there: it is held, and its owner hears which of the two it is.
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

    /// Whoever runs a guest here, and hears what becomes of it. Must not block.
    interface Owner {
        /// Whether the guest may run here at this moment. While it may not, its backup is not told that all is well.
        default boolean mayRun() {
            return true;
        }

        /// It goes on here, and nobody has a copy any more.
        ///
        /// @param why for people
        void unprotected(String why);

        /// It goes on elsewhere: the paused one here is to be ended. What it sent and what is held was never heard.
        void moved();

        /// It [has failed][Guest#hasFailed] here, and is to be ended as well. Its backup was left to go on, and may not
        /// be able to: then the disk here is all that there is.
        default void failed() {
            moved();
        }
    }
}
