package network.mycelium.identity.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.swim.Timing;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.charters.RequestedThreshold;
import network.mycelium.identity.provider.command.NetworkPlace;
import network.mycelium.identity.provider.documents.ExportedDocuments;
import network.mycelium.identity.provider.health.MembershipMonitor;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.CheckedWelcome;
import network.mycelium.identity.provider.membership.JoinProtocol;
import network.mycelium.identity.provider.membership.LeaveRecord;
import network.mycelium.identity.provider.membership.NewNetwork;
import network.mycelium.identity.provider.membership.ShownTicket;
import network.mycelium.identity.provider.membership.Ticket;
import network.mycelium.identity.provider.statements.StatementProof;
import network.mycelium.identity.provider.upgrade.Format1Genesis;
import network.mycelium.identity.provider.upgrade.PendingUpgrade;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.Admission;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.NodeKeys;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Sealing;
import network.mycelium.node.health.HealthCheck;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Which network this node belongs to, by the folder `state/network`.
@Component(immediate = true, configurationPid = MembershipConfig.PID)
@Designate(ocd = MembershipConfig.class)
public final class IdentityProvider implements NetworkIdentity {
    private static final Logger LOG = System.getLogger(IdentityProvider.class.getName());

    /// Makes services of what there is while the node is in a network; plain Java in tests.
    interface Registry {
        /// @return takes them back
        Runnable register(Services services);
    }

    /// What others may ask of a member.
    ///
    /// @param farewell runs after all other services are unregistered, and before the admission is. Their users may
    ///     need the connections to hand over their work
    record Services(
            Admission admission,
            Statements statements,
            Charters charters,
            Presence presence,
            Quorum quorum,
            MemberDecisions decisions,
            SealedStatements sealed,
            MembershipMonitor monitor,
            Runnable farewell) {}

    private final Path folder;
    private final Host host;
    private final PubSub pubSub;
    private final Envelopes envelopes;
    private final Sealing sealing;
    private final NodeKeys keys;
    private final InstantSource clock;
    private final Registry registry;
    /// Changed under the lock; read without it, by whoever comes with the services.
    private volatile Membership membership;

    // Only where validators vote in one order.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile QuorumEngine engine;

    private volatile Timing timing = Timing.DEFAULT;
    /// While the network is of format 1. Guarded by this.
    private PendingUpgrade pending;

    /// Makes services of it, and returns what takes them back.
    Function<PendingUpgrade, Runnable> pendingRegistry = _ -> () -> {};

    private boolean closed;
    private Runnable registered = () -> {};

    @Activate
    public IdentityProvider(
            BundleContext context,
            @Reference Host host,
            @Reference PubSub pubSub,
            @Reference Envelopes envelopes,
            @Reference Sealing sealing,
            @Reference NodeKeys keys) {
        this(
                Path.of(context.getProperty("mycelium.home"), "state", "network"),
                host,
                pubSub,
                envelopes,
                sealing,
                keys,
                InstantSource.system(),
                services -> {
                    List<ServiceRegistration<?>> all = new ArrayList<>();
                    var admission = context.registerService(Admission.class, services.admission(), null);
                    all.add(context.registerService(Statements.class, services.statements(), null));
                    all.add(context.registerService(Charters.class, services.charters(), null));
                    all.add(context.registerService(Presence.class, services.presence(), null));
                    all.add(context.registerService(Quorum.class, services.quorum(), null));
                    all.add(context.registerService(MemberDecisions.class, services.decisions(), null));
                    all.add(context.registerService(SealedStatements.class, services.sealed(), null));
                    all.add(context.registerService(MembershipMonitor.class, services.monitor(), null));
                    all.add(context.registerService(NetworkPlace.Taken.class, new NetworkPlace.Taken(), null));
                    return () -> {
                        all.forEach(ServiceRegistration::unregister);
                        services.farewell().run();
                        admission.unregister();
                    };
                });
        String[] types = {Admission.class.getName(), HealthCheck.class.getName(), PendingUpgrade.class.getName()};
        var properties = FrameworkUtil.asDictionary(Map.of("mycelium.network.format", 1));
        pendingRegistry = upgrade -> context.registerService(types, upgrade, properties)::unregister;
    }

    /// Who comes with the services of a member asks for this one, so this one must be there first.
    @Activate
    void activate(MembershipConfig config) {
        configure(config);
        Thread.ofVirtual().name("identity").start(() -> {
            try {
                resume();
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.ERROR, "this node cannot take its place in its network: " + e.getMessage(), e);
            }
        });
    }

    /// Timeouts change without a restart. The bounds apply also to values that bypass the settings files.
    @Modified
    void configure(MembershipConfig config) {
        timing = Timing.of(
                Math.clamp(config.heartbeat_millis(), MembershipConfig.MIN_HEARTBEAT, MembershipConfig.MAX_HEARTBEAT),
                Math.clamp(config.suspect_heartbeats(), Timing.MIN_HEARTBEATS, MembershipConfig.MAX_HEARTBEATS),
                1000L * Math.clamp(config.dead_seconds(), MembershipConfig.MIN_DEAD, MembershipConfig.MAX_DEAD));
    }

    /// Goes on as the member that this node was.
    synchronized void resume() throws IOException {
        if (!closed && Format1Genesis.isIn(folder.resolve(Membership.GENESIS))) {
            var hints = Membership.issuer(folder.resolve(Membership.ISSUER));
            pending = new PendingUpgrade(folder, host, envelopes, clock, hints, this::upgrade);
            pending.start();
            registered = pendingRegistry.apply(pending);
        } else if (!closed && Files.exists(folder.resolve(Membership.GENESIS))) {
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

    IdentityProvider(
            Path folder,
            Host host,
            PubSub pubSub,
            Envelopes envelopes,
            Sealing sealing,
            NodeKeys keys,
            InstantSource clock,
            Registry registry) {
        this.folder = folder;
        this.host = host;
        this.pubSub = pubSub;
        this.envelopes = envelopes;
        this.sealing = sealing;
        this.keys = keys;
        this.clock = clock;
        this.registry = registry;
    }

    private void begin() throws IOException {
        membership = new Membership(folder, host, pubSub, envelopes, sealing, clock, () -> timing, () -> engine);
        new LeaveRecord(folder).clear();
        membership.start();
        registered = registry.register(new Services(
                membership.proof(),
                membership.statements(),
                membership.charters(),
                membership.presence(),
                membership.quorum(),
                membership.decisions(),
                membership.sealed(),
                membership.status(),
                membership::farewell));
        LOG.log(
                Level.INFO,
                "a member of {0}, network {1}",
                membership.network().name(),
                membership.network().id());
        membership.connect();
    }

    private Membership membership() throws IdentityException {
        return current()
                .orElseThrow(() -> new IdentityException(
                        Kind.STATE,
                        "This node belongs to no network; `network init` makes one, `network join` joins one."));
    }

    private Optional<Membership> current() {
        return Optional.ofNullable(membership);
    }

    @Override
    public Optional<Network> network() {
        return current().map(Membership::network);
    }

    @Override
    public Founding init(String name, boolean recovery) throws IdentityException {
        return init(name, recovery, OptionalInt.empty(), NewNetwork.FOUNDER);
    }

    @Override
    public Founding init(String name, boolean recovery, int threshold) throws IdentityException {
        return init(name, recovery, OptionalInt.of(threshold), NewNetwork.FOUNDER);
    }

    private Founding create(String name, boolean recovery, String founder) throws IdentityException {
        checkFree();
        try {
            NewNetwork founded = NewNetwork.make(name, founder, Key.of(envelopes.self()), clock.instant(), recovery);
            AtomicFiles.createFolders(folder);
            AtomicFiles.writePrivate(folder.resolve(Membership.GENESIS), founded.genesis());
            found(name, founder);
            return new Founding(membership.network(), founded.codes());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        } catch (IOException e) {
            throw storage(e);
        }
    }

    @Override
    public synchronized Founding init(String name, boolean recovery, OptionalInt threshold, String founder)
            throws IdentityException {
        if (threshold.isEmpty()) {
            return create(name, recovery, founder);
        }
        byte[] body;
        try {
            body = RequestedThreshold.body(threshold.getAsInt());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        }
        Founding founding = create(name, recovery, founder);
        try {
            membership
                    .statements()
                    .publish(RequestedThreshold.REGISTER, body, ChronoUnit.CENTURIES.getDuration(), "say");
        } catch (IdentityException e) {
            // Nobody has seen the recovery codes.
            end();
            throw e;
        }
        return founding;
    }

    /// Whole or not at all: a network whose codes nobody has seen could never be amended.
    private void found(String name, String founder) throws IOException, IdentityException {
        boolean done = false;
        try {
            begin();
            membership.certifyFounder(founder);
            membership
                    .audit()
                    .append(
                            clock.instant(),
                            "init",
                            name + " " + membership.network().id());
            done = true;
        } finally {
            if (!done) {
                end();
            }
        }
    }

    @Override
    public byte[] genesis() throws IdentityException {
        return membership().documents().genesis().bytes();
    }

    @Override
    public ExportedCharter signExported(byte[] exported, List<String> codes) throws IdentityException {
        return ExportedDocuments.signed(exported, codes);
    }

    @Override
    public Proven verify(byte[] proof) throws IdentityException {
        StatementProof.Checked checked = StatementProof.parse(proof).check(new NodeSigner(envelopes).check(), clock);
        return new Proven(
                Membership.network(checked.genesis()), checked.charter(), MemberView.statement(checked.held()));
    }

    @Override
    public void alone() throws IdentityException {
        membership().statements().compared();
        membership().audit().append(clock.instant(), "alone", "");
    }

    /// Also that nothing is left of a network that was joined or left by halves.
    private void checkFree() throws IdentityException {
        if (membership != null) {
            throw new IdentityException(
                    Kind.STATE,
                    "This node is a member of %s already; `network leave` first, or give another node its own home."
                            .formatted(membership.network().name()));
        }
        if (Files.exists(folder.resolve(Membership.GENESIS))) {
            throw new IdentityException(
                    Kind.STATE,
                    "This node belongs to a network in which it cannot take its place (`node log` says why);"
                            + " `network leave` forgets it.");
        }
        try {
            clear();
        } catch (IOException e) {
            throw storage(e);
        }
    }

    private void clear() throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private IdentityException storage(IOException e) {
        return new IdentityException(Kind.STORAGE, "%s cannot be used: %s".formatted(folder, e), e);
    }

    @Override
    public String invite(Invitation invitation) throws IdentityException {
        return membership().invite(invitation);
    }

    @Override
    public synchronized Network join(String text, String name) throws IdentityException {
        checkFree();
        ShownTicket shown = ShownTicket.read(envelopes, text);
        Ticket ticket = shown.ticket();
        JoinProtocol.Welcome welcome = askIssuer(ticket, shown.text(), name);
        try {
            AtomicFiles.createFolders(folder);
            CheckedWelcome.check(welcome, ticket, new NodeSigner(envelopes), clock)
                    .keep(folder);
            // Whoever is killed at once finds the way back.
            AtomicFiles.writePrivate(folder.resolve(Membership.ISSUER), way(ticket));
            AtomicFiles.writePrivate(folder.resolve(Membership.GENESIS), welcome.genesis());
            begin();
            membership
                    .audit()
                    .append(clock.instant(), "join", membership.network().name() + " by " + ticket.issuer());
            connectTo(ticket);
            return membership.network();
        } catch (IOException e) {
            throw storage(e);
        }
    }

    @Override
    public synchronized Network recoverNetwork(byte[] genesis, Multiaddr address, String name, List<String> codes)
            throws IdentityException {
        return enter(genesis, address, () -> {
            membership.statements().compared();
            // What the lost one said holds on, and comes with the statements; it can be listed after.
            var proposal = membership.charters().propose(new Charters.Change.Add(name, envelopes.self(), true), codes);
            if (proposal.missing() > 0) {
                throw new IdentityException(
                        Kind.DENIED, "%d more signatures are missing: give more codes.".formatted(proposal.missing()));
            }
            agrees(address);
        });
    }

    @Override
    public synchronized Network enter(byte[] genesis, Multiaddr address) throws IdentityException {
        return enter(genesis, address, () -> {
            if (!membership.isMember()) {
                throw new IdentityException(
                        Kind.DENIED,
                        "%s does not have this node (%s) for a member: it must be let in by a ticket or a decision."
                                .formatted(address, envelopes.self()));
            }
        });
    }

    /// What is to be done by a node that has the charters.
    private interface Entrance {
        void run() throws IdentityException;
    }

    private Network enter(byte[] genesis, Multiaddr address, Entrance entrance) throws IdentityException {
        checkFree();
        if (address.peer().isEmpty()) {
            throw new IdentityException(
                    Kind.INVALID, "%s does not end in /p2p/ID, so it names no member.".formatted(address));
        }
        CheckedWelcome.genesis(genesis);
        boolean done = false;
        try {
            AtomicFiles.createFolders(folder);
            AtomicFiles.writePrivate(folder.resolve(Membership.GENESIS), genesis);
            begin();
            // A member may refuse this node, but only after it gave the charters: one on an old charter would be a
            // fork.
            if (!agrees(address)) {
                throw new IdentityException(
                        Kind.UNREACHABLE,
                        "No charters came from %s: it must run and be of this network.".formatted(address));
            }
            entrance.run();
            done = true;
            return membership.network();
        } catch (IOException e) {
            throw storage(e);
        } finally {
            if (!done && membership != null) {
                end();
            }
        }
    }

    /// @return whether this node and a member follow the same charters now
    private boolean agrees(Multiaddr address) {
        long before = membership.proof().agreements();
        try {
            host.connect(address.peer().orElseThrow(), List.of(address.withoutPeer()));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0}: {1}", address, e.getMessage());
        }
        return membership.proof().agreements() > before;
    }

    private static byte[] way(Ticket ticket) {
        return ticket.addresses().stream()
                .map(address -> "%s %s\n".formatted(ticket.issuer(), address.withoutPeer()))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    private void connectTo(Ticket ticket) {
        try {
            host.connect(ticket.issuer(), ticket.addresses());
        } catch (IOException e) {
            // A member all the same; the members that are known are sought again and again.
            LOG.log(Level.WARNING, "the node that made the ticket went away: {0}", e.getMessage());
        }
    }

    private JoinProtocol.Welcome askIssuer(Ticket ticket, String text, String name) throws IdentityException {
        Connection connection;
        try {
            connection = host.connect(ticket.issuer(), ticket.addresses());
        } catch (IOException e) {
            throw new IdentityException(
                    Kind.UNREACHABLE,
                    "The node that made the ticket is not reached: %s. It must run to let you in."
                            .formatted(e.getMessage()),
                    e);
        }
        try {
            return JoinProtocol.ask(connection, text, name);
        } finally {
            // What was a stranger's connection becomes a member's by a new one.
            connection.close();
        }
    }

    @Override
    public synchronized void leave() throws IdentityException {
        // One of a format that is not read is left, too.
        if (!Files.exists(folder.resolve(Membership.GENESIS))) {
            membership();
        }
        Optional<Network> former = network();
        current().ifPresent(Membership::leave);
        end();
        try {
            if (former.isPresent()) {
                new LeaveRecord(folder).write(former.get().name(), clock.instant());
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "this node has left its network, but cannot record that", e);
        }
    }

    private void end() throws IdentityException {
        try {
            // First, for by it everybody tells whether this node belongs to a network.
            Files.deleteIfExists(folder.resolve(Membership.GENESIS));
        } catch (IOException e) {
            throw storage(e);
        }
        stop();
        host.connections().forEach(Connection::close);
        try {
            clear();
        } catch (IOException e) {
            throw storage(e);
        }
    }

    @Override
    public List<Member> members() {
        return current().map(m -> m.roster().members()).orElse(List.of());
    }

    @Override
    public List<MemberStatus> memberStatuses() {
        return current().map(m -> m.roster().statuses()).orElse(List.of());
    }

    @Override
    public Optional<Member> member(PeerId peer) {
        return current().flatMap(m -> m.member(peer));
    }

    @Override
    public void revoke(PeerId peer) throws IdentityException {
        membership().revoke(peer);
    }

    @Override
    public synchronized PeerId rotateKey(List<String> codes) throws IdentityException {
        return membership().rotateKey(keys, codes);
    }

    @Override
    public Statement recover(PeerId lost, PeerId next) throws IdentityException {
        return membership().recover(lost, next);
    }

    @Override
    public Statement confirm(PeerId member) throws IdentityException {
        return membership().confirm(member);
    }

    @Override
    public Statement rename(PeerId member, String name) throws IdentityException {
        return membership().rename(member, name);
    }

    @Override
    public Statement relabel(PeerId member, Map<String, String> labels) throws IdentityException {
        return membership().relabel(member, labels);
    }

    @Override
    public Statement readmit(PeerId id, PeerId next) throws IdentityException {
        return membership().readmit(id, next);
    }

    @Override
    public List<AuditEntry> audit() throws IdentityException {
        return membership().audit().read();
    }

    @Override
    public List<AuditWitness> checkAudit() throws IdentityException {
        return membership().check().check();
    }

    @Override
    public void note(Deed deed) throws IdentityException {
        Optional<Membership> member = current();
        if (member.isPresent()) {
            member.get().audit().append(clock.instant(), deed);
        }
    }

    @Deactivate
    synchronized void deactivate() {
        closed = true;
        stop();
    }

    private void stop() {
        registered.run();
        registered = () -> {};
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
