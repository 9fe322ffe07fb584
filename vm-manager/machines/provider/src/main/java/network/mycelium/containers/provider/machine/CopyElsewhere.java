package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.Guest;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;

/// The copy that a machine of this node has on another one. Thread-safe, but for [#isLost], which is for one.
final class CopyElsewhere {
    private static final Logger LOG = System.getLogger(CopyElsewhere.class.getName());
    /// How long a VM with buffered output waits for its standby's node. Then the standby takes over, or the VM
    /// restarts.
    private static final Duration HELD = Duration.ofSeconds(20);

    private static final Duration BETWEEN = Duration.ofMillis(20);

    private final String machine;
    private final Supplier<Replication> replication;
    private final PairPlaces places;
    /// Since when nobody hears the machine; 0 while it is heard.
    private long heldSince;

    /// The node of the last standby that was made; null before the first.
    private volatile PeerId standby;

    /// @param machine its name
    /// @param replication gives null while this node has none
    /// @param places where the network has it
    CopyElsewhere(String machine, Supplier<Replication> replication, PairPlaces places) {
        this.machine = machine;
        this.replication = replication;
        this.places = places;
    }

    /// Whether this node can make one.
    boolean isPossible() {
        return replication.get() != null;
    }

    PairPlaces places() {
        return places;
    }

    Optional<Replica> find() {
        Replication ram = replication.get();
        return ram == null
                ? Optional.empty()
                : ram.replicas().stream()
                        .filter(each -> each.guest().equals(machine))
                        .findFirst();
    }

    /// The replica, if its standby can take over now.
    private Optional<Replica> ready() {
        return find().filter(replica -> replica.status().state().equals("protected"));
    }

    boolean isReady() {
        return ready().isPresent();
    }

    /// Migrates the VM to its standby, and returns when it has left this node.
    ///
    /// @throws IOException in one line for people, if it stays
    void migrate(Duration patience) throws IOException {
        ready().orElseThrow(() -> new IOException("its standby is not ready")).migrate();
        long until = System.nanoTime() + patience.toNanos();
        while (find().isPresent()) {
            if (System.nanoTime() - until > 0) {
                throw new IOException("its standby's node did not take over; see `ram status`");
            }
            LockSupport.parkNanos(BETWEEN.toNanos());
        }
    }

    /// Makes one at the best node that takes it.
    ///
    /// @throws IOException in one line for people, if there is none
    void make(Guest guest, Replication.Owner owner) throws IOException {
        IOException last = new IOException("no other node can be its standby");
        List<PeerId> others = places.others();
        if (others.isEmpty()) {
            places.standbys(List.of());
        }
        for (PeerId other : others) {
            try {
                // First, because it may take over as soon as it has a checkpoint.
                places.standbys(List.of(other.toString()));
                replication.get().replicate(guest, other, owner);
                standby = other;
                LOG.log(Level.INFO, "{0} gets a standby on {1}", machine, other);
                return;
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }

    /// Leads the packets of a VM that continues on its standby there.
    void forward(NodeDevices devices) {
        PeerId node = standby;
        if (node != null) {
            devices.movedTo(node.toString());
        }
    }

    /// Brings the machine and its copy to where the network wants them. To be called again and again.
    ///
    /// @param isReplicated whether it has a standby also while it is not migrated
    /// @return whether nobody has heard the machine for so long that its copy may have gone on
    boolean isLost(Replica replica, boolean isReplicated) {
        boolean isHeld = replica.status().state().equals("waits for the backup");
        long now = System.nanoTime();
        heldSince = !isHeld ? 0 : heldSince == 0 ? now : heldSince;
        if (isHeld && now - heldSince > HELD.toNanos()) {
            heldSince = 0;
            return true;
        }
        // A first copy waits for its node without end, so the network has to tell that this one is gone.
        if (isReady() || isFirst(replica)) {
            move(replica, isReplicated);
        }
        return false;
    }

    private static boolean isFirst(Replica replica) {
        return replica.status().state().equals("copies");
    }

    /// The machine has ended. A first copy that waits for its node would not notice that.
    void ended() {
        find().filter(CopyElsewhere::isFirst).ifPresent(Replica::stop);
    }

    private void move(Replica replica, boolean isReplicated) {
        switch (places.move(replica.backup(), isReplicated)) {
            case HAND_OVER -> {
                if (!isFirst(replica)) {
                    LOG.log(Level.INFO, "{0} migrates to {1}, where it is now scheduled", machine, replica.backup());
                    replica.migrate();
                }
            }
            case COPY_ELSEWHERE -> {
                LOG.log(Level.INFO, "{0} drops its standby on {1}", machine, replica.backup());
                replica.stop();
            }
            case NONE -> {
                // It is where it should be.
            }
        }
    }
}
