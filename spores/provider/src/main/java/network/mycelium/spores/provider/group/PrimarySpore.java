package network.mycelium.spores.provider.group;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.Director;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.status.StatusLine;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.provider.backup.SavedKeys;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.KeyReaper;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.spores.provider.surroundings.Founding;
import network.mycelium.spores.provider.surroundings.MemberReport;
import network.mycelium.spores.provider.surroundings.NetworkClusterView;
import network.mycelium.storage.Log;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// The primary spore on this node, while it belongs to a network: looks after its member once a second, and
/// whenever something is said for the whole network.
@Component(
        service = {PrimaryGroup.class, PrimarySpore.class, StatusLine.class},
        configurationPid = SporesConfig.PID)
@Designate(ocd = SporesConfig.class)
public final class PrimarySpore implements PrimaryGroup, StatusLine {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration AGAIN = Duration.ofSeconds(5);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration BUSY = Duration.ofMillis(100);
    private static final Logger LOG = System.getLogger(PrimarySpore.class.getName());

    private final Host host;
    private final Statements statements;
    private final NetworkClusterView network;
    private final SavedKeys saved;
    private final GroupKeeper keeper;
    private final Duration lost;
    private final RaftConfig raft;
    private final ControlLoop loop =
            ControlLoop.adaptive("primary spore", PERIOD, this::pass).aligned();
    private AutoCloseable listening;
    private long nextArbitration = System.nanoTime();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile EpochArbiter arbiter;

    @Activate
    public PrimarySpore(
            BundleContext context,
            SporesConfig config,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Charters charters,
            @Reference Statements statements,
            @Reference Director director,
            @Reference Stores stores,
            @Reference StoreAdmin admin) {
        this.host = host;
        this.statements = statements;
        this.network =
                new NetworkClusterView(host.id(), identity, charters, statements, director, config.place_label());
        int grace = Math.clamp(config.grace_seconds(), 1, SporesConfig.MAX_GRACE);
        this.lost = Duration.ofSeconds(Math.clamp(config.lost_seconds(), 1, SporesConfig.MAX_GRACE));
        int heartbeat = Math.clamp(config.heartbeat_millis(), 10, 10_000);
        this.raft = RaftConfig.DEFAULT.withTimes(
                Duration.ofMillis(heartbeat),
                Duration.ofMillis(Math.clamp(config.election_timeout_millis(), 2 * heartbeat, 60_000)));
        this.saved = SavedKeys.of(context);
        this.keeper = new GroupKeeper(
                network,
                new GroupLogs(stores, admin, context.getBundle().getSymbolicName(), new SecureRandom(), saved),
                this::member,
                new Membership(TimeUnit.SECONDS.toMillis(grace)),
                TIMEOUT,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    private Group member(String group, String name, Log log) {
        return Group.join(host, "primary-" + group, name, log, raft, new NodeContext(network, saved, group, name));
    }

    @Activate
    void activate() {
        listening = statements.listen(statement -> {
            if (statement.kind().equals(Founding.KIND)) {
                loop.wake();
            }
        });
        loop.start();
    }

    private Duration pass() {
        boolean busy = keeper.look();
        Optional<Group> led = keeper.here().filter(group -> group.status().leads());
        busy |= led.isPresent() && KeyReaper.run(led.get(), Instant.now());
        arbitrate();
        return busy ? BUSY : PERIOD;
    }

    /// Continues with the remaining members if the arbiter confirms that no other partition does.
    private void arbitrate() {
        EpochArbiter place = arbiter;
        long now = System.nanoTime();
        if (place == null || now - nextArbitration < 0 || !keeper.isLost(lost) || !network.isOperator()) {
            return;
        }
        nextArbitration = now + AGAIN.toNanos();
        try {
            LOG.log(Level.WARNING, "the primary spore lost its majority: {0}", keeper.force(keeper.plan(), epoch -> {
                try {
                    return place.take(epoch);
                } catch (IOException e) {
                    LOG.log(
                            Level.WARNING,
                            "no seed spore can decide whether this partition may continue: {0}",
                            e.getMessage());
                    return false;
                }
            }));
        } catch (IdentityException | IllegalStateException e) {
            LOG.log(Level.WARNING, "the primary spore lost its majority, and waits: {0}", e.getMessage());
        }
    }

    /// Epoch of the group whose store this node uses; 0 before the first one. Each later group's is greater.
    public long epoch() {
        return keeper.epoch();
    }

    /// Whether this node's vote counts in the group.
    boolean votes() {
        return keeper.votes();
    }

    /// Why this node may not stop now to be updated.
    ///
    /// @param held see [Restarts#objection]
    Optional<String> objection(Optional<Duration> held) {
        return keeper.objection(held);
    }

    /// What [#force] would do now.
    ///
    /// @throws IllegalStateException if there is nothing to force
    public ForcePlan plan() {
        return keeper.plan();
    }

    /// Gives the group to what is left of it, by an operator's word.
    ///
    /// @return the message for the operator
    /// @throws IllegalStateException if there is nothing to force, or no member can continue
    /// @throws IdentityException if this node may not say that
    public String force(ForcePlan confirmed) throws IdentityException {
        if (!plan().founding().equals(confirmed.founding())) {
            throw new IllegalStateException("The group has changed meanwhile. Run `spore force` again.");
        }
        return keeper.force(confirmed, epoch -> {
            EpochArbiter place = arbiter;
            try {
                // The operator's decision also applies when the arbiter is unreachable.
                if (place != null && !place.take(epoch)) {
                    LOG.log(
                            Level.WARNING,
                            "another partition has claimed epoch {0}, and an operator forces it anyway",
                            epoch);
                }
            } catch (IOException e) {
                LOG.log(Level.WARNING, "epoch {0} is claimed without the seed spore: {1}", epoch, e.getMessage());
            }
            return true;
        });
    }

    @Override
    public Optional<Group> here() {
        return keeper.here();
    }

    @Override
    public List<PeerId> members() {
        return keeper.members();
    }

    @Override
    public String why() {
        return keeper.why();
    }

    @Override
    public String name() {
        return MemberReport.NAME;
    }

    @Override
    public Object value() {
        return keeper.why().isEmpty() ? report() : keeper.why();
    }

    @Override
    public String report() {
        return keeper.report().map(MemberReport::text).orElse("");
    }

    @Deactivate
    void deactivate() throws Exception {
        loop.close();
        listening.close();
        loop.cancel();
        loop.join();
        keeper.close();
    }
}
