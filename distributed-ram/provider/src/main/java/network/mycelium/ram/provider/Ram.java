package network.mycelium.ram.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.Fencing;
import network.mycelium.files.BackupMarks;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.setting.UnusableSettings;
import network.mycelium.ram.Guest;
import network.mycelium.ram.GuestHost;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.core.flow.Throttle;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.ram.provider.session.BackupSession;
import network.mycelium.ram.provider.session.PrimarySession;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Replicates guests as a service.
@Component(
        service = {Replication.class, Ram.class, UnusableSettings.class},
        configurationPid = RamConfig.PID)
@Designate(ocd = RamConfig.class)
public final class Ram implements Replication, UnusableSettings {
    private static final Logger LOG = System.getLogger(Ram.class.getName());

    private final RamNode node;
    private final Optional<Path> library;
    private volatile Map<String, String> unusable = Map.of();

    // The component that runs guests depends on this one in turn.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile GuestHost guests;

    // Without it, neither side continues alone.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Fencing fencing;

    @Activate
    public Ram(
            BundleContext context,
            RamConfig config,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference FenceTerm term)
            throws IOException {
        Path folder = Path.of(context.getProperty("mycelium.home"), "state", "ram");
        // Which of two nodes has a guest, an old copy does not know.
        BackupMarks.never(folder);
        this.library = WatchLibrary.unpack(folder);
        this.node = new RamNode(
                host,
                members(host, identity),
                folder,
                () -> fencing,
                () -> guests,
                Duration.ofMillis(config.interval()));
        node.fenceTerm(term);
        node.failureTimeout(Duration.ofMillis(config.failure_timeout_millis()));
        try {
            if (!config.throttle().isBlank()) {
                node.throttle(Throttle.parse(config.throttle()));
            }
        } catch (IllegalArgumentException e) {
            unusable = Map.of(RamConfig.PID + "/throttle", "throttle: " + e.getMessage());
            LOG.log(Level.WARNING, "Ignoring the setting throttle of {0}: {1}", RamConfig.PID, e.getMessage());
        }
    }

    private static RamNode.Members members(Host host, NetworkIdentity identity) {
        return new RamNode.Members() {
            @Override
            public boolean isTrusted(PeerId peer) {
                return identity.hasAccess(peer, Access.STANDARD);
            }

            @Override
            public List<PeerId> between() {
                return host.connections().stream()
                        .map(Connection::peer)
                        .distinct()
                        .filter(peer -> isTrusted(peer) && isRhizomorph(peer) && offersRam(peer))
                        .toList();
            }

            private boolean isRhizomorph(PeerId peer) {
                return identity.member(peer).orElseThrow().roles().contains("rhizomorph");
            }

            private boolean offersRam(PeerId peer) {
                return host.peer(peer)
                        .filter(info -> info.protocols().contains(Opening.PROTOCOL))
                        .isPresent();
            }
        };
    }

    @Override
    public Replica replicate(Guest guest, PeerId backup, Owner owner) throws IOException {
        return node.replicate(guest, backup, owner);
    }

    @Override
    public boolean reclaim(Guest guest, Owner owner) throws IOException {
        return node.reclaim(guest, owner);
    }

    @Override
    public List<Replica> replicas() {
        return List.copyOf(node.primaries());
    }

    @Override
    public Map<String, String> unusable() {
        return unusable;
    }

    @Override
    public Optional<Path> library() {
        return library;
    }

    /// Stops the replication of a guest until it is resumed or this node restarts.
    ///
    /// @throws IllegalStateException if it has none
    public void pause(String guest) {
        session(guest).pause();
    }

    /// Makes a copy again where the one before was.
    ///
    /// @throws IllegalStateException if it is not paused
    /// @throws IOException in one line for people
    public void resume(String guest) throws IOException {
        PrimarySession session = session(guest);
        if (!session.isPaused()) {
            throw new IllegalStateException("The replication of %s is not paused: %s."
                    .formatted(guest, session.status().state()));
        }
        session.resume(node::replicate);
    }

    private PrimarySession session(String guest) {
        return node.primary(guest)
                .orElseThrow(() -> new IllegalStateException(
                        "This node has no VM %s with a standby. See `ram status`.".formatted(guest)));
    }

    /// Copies of guests that run elsewhere.
    public List<BackupSession> copies() {
        return node.copies();
    }

    /// Why no guest can fail over now; empty if failover is possible.
    public String fencingProblem() {
        Fencing here = fencing;
        return here == null ? "no spore grants fencing leases to this node" : here.problem();
    }

    @Deactivate
    void deactivate() throws Exception {
        node.close();
    }
}
