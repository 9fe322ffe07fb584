package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import network.mycelium.ipfs.replication.sync.NameSync;
import network.mycelium.libp2p.multiformats.Cid;

/// The link from names and files to the other members, which exists while the node is in a network. Thread-safe.
final class Membership {
    /// The services of a member.
    record Member(NameSync sync, ContentReplicator content) {}

    /// Waits until another member stores pinned content.
    interface ContentReplicator {
        void replicate(Cid root) throws IOException;
    }

    private static final Duration START = Duration.ofSeconds(60);

    private final BooleanSupplier isInNetwork;
    private Optional<Member> member = Optional.empty();

    Membership(BooleanSupplier isInNetwork) {
        this.isInNetwork = isInNetwork;
    }

    synchronized void set(Optional<Member> now) {
        member = now;
        notifyAll();
    }

    synchronized Optional<NameSync> sync() {
        return member.map(Member::sync);
    }

    /// For a write, which must not pass for replicated only because replication has not started yet.
    ///
    /// @return empty on a node without a network
    synchronized Optional<Member> forWrite() throws IOException {
        long deadline = System.nanoTime() + START.toNanos();
        try {
            while (member.isEmpty() && isInNetwork.getAsBoolean()) {
                if (deadline - System.nanoTime() <= 0) {
                    throw new IOException("Replication has not started on this node. See `node health`.");
                }
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while replication started");
        }
        if (member.isPresent() && !member.get().sync().hasAccess()) {
            throw new IOException("Changing names and files requires a valid certificate with standard access.");
        }
        return member;
    }
}
