package network.mycelium.identity.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Network;
import network.mycelium.identity.provider.compat.PendingUpgrade;
import network.mycelium.identity.provider.membership.LeaveRecord;
import network.mycelium.identity.provider.membership.PendingJoin;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;

/// Starts and stops this node's [Membership]. Its monitor guards every change of the membership: the caller of
/// [#checkFree], [#begin] and [#end] holds it for the whole operation.
final class MembershipLifecycle {
    private static final Logger LOG = System.getLogger(MembershipLifecycle.class.getName());

    private final NetworkDirectory directory;
    private final Host host;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private final Loader loader;
    private final MemberRegistry registry;
    /// Read without the lock, because users of the services call back while those are being registered.
    private volatile Membership membership;
    /// Set while the network has format 1.
    private PendingUpgrade pending;

    private boolean closed;
    private Runnable unregister = () -> {};

    /// Loads the network whose genesis document is in the directory.
    interface Loader {
        Membership load() throws IOException;
    }

    MembershipLifecycle(
            NetworkDirectory directory,
            Host host,
            Envelopes envelopes,
            InstantSource clock,
            Loader loader,
            MemberRegistry registry) {
        this.loader = loader;
        this.directory = directory;
        this.host = host;
        this.envelopes = envelopes;
        this.clock = clock;
        this.registry = registry;
    }

    Optional<Membership> current() {
        return Optional.ofNullable(membership);
    }

    /// @throws IdentityException STATE if this node is in no network
    Membership require() throws IdentityException {
        return current()
                .orElseThrow(() -> new IdentityException(
                        Kind.STATE,
                        "This node belongs to no network; `network init` makes one, `network join` joins one."));
    }

    /// Resumes the stored membership, if there is one.
    synchronized void resume() throws IOException {
        if (!closed && directory.hasFormat1Genesis()) {
            pending = new PendingUpgrade(directory.path(), host, envelopes, clock, directory.issuer(), this::upgrade);
            pending.start();
            unregister = registry.register(pending);
        } else if (!closed && directory.hasGenesis()) {
            // The node was stopped before it left, or after it joined.
            directory.pendingJoin().clear();
            begin();
        }
    }

    private synchronized void upgrade(PendingUpgrade from, PendingUpgrade.Replacement replacement)
            throws IOException, IdentityException {
        if (pending != from) {
            throw new IdentityException(Kind.STATE, "This node has upgraded or left its network meanwhile.");
        }
        replacement.run();
        stop();
        begin();
    }

    /// Refuses if this node is in a network. Otherwise deletes what an interrupted join or leave has left.
    void checkFree() throws IdentityException {
        if (membership != null) {
            throw new IdentityException(
                    Kind.STATE,
                    "This node is a member of %s already; `network leave` first, or give another node its own home."
                            .formatted(membership.network().name()));
        }
        if (directory.hasGenesis()) {
            throw new IdentityException(
                    Kind.STATE,
                    "This node belongs to a network that it cannot load (`node log` shows why). `network"
                            + " leave` deletes that network's state.");
        }
        if (directory.pendingJoin().isHeldBack()) {
            throw new IdentityException(
                    Kind.STATE, "This node is moving, and still has data of its former network. See `node health`.");
        }
        directory.clear();
    }

    /// Starts the membership that the directory describes.
    Membership begin() throws IOException {
        var member = loader.load();
        membership = member;
        new LeaveRecord(directory.path()).clear();
        member.start();
        unregister = registry.register(member);
        LOG.log(
                Level.INFO,
                "a member of {0}, network {1}",
                member.network().name(),
                member.network().id());
        member.connect();
        return member;
    }

    synchronized void leave() throws IdentityException {
        PendingJoin next = directory.pendingJoin();
        // A node can also leave a network whose format it cannot read, or one that it is about to join.
        if (!directory.hasGenesis() && (!next.exists() || next.isHeldBack())) {
            require();
        }
        try {
            next.clear();
        } catch (IOException e) {
            throw directory.failure(e);
        }
        depart();
    }

    /// @param network the ID of the ticket's network
    synchronized void leaveFor(PendingJoin.Request request, String network) throws IdentityException {
        Membership member = require();
        member.audit()
                .append(
                        clock.instant(),
                        "move",
                        "from %s to %s".formatted(member.network().id(), network));
        try {
            directory.pendingJoin().write(request);
        } catch (IOException e) {
            throw directory.failure(e);
        }
        depart();
    }

    private void depart() throws IdentityException {
        Optional<Network> former = current().map(Membership::network);
        current().ifPresent(Membership::leave);
        end();
        try {
            if (former.isPresent()) {
                new LeaveRecord(directory.path()).write(former.get().name(), clock.instant());
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "this node has left its network, but cannot record that", e);
        }
    }

    /// Stops the membership and deletes its state.
    void end() throws IdentityException {
        try {
            // First, because this file determines whether the node belongs to a network.
            directory.deleteGenesis();
        } catch (IOException e) {
            throw directory.failure(e);
        }
        stop();
        host.connections().forEach(Connection::close);
        directory.clear();
    }

    synchronized void close() {
        closed = true;
        stop();
    }

    private void stop() {
        unregister.run();
        unregister = () -> {};
        if (pending != null) {
            pending.close();
            pending = null;
        }
        if (membership != null) {
            membership.close();
            membership = null;
        }
    }
}
