package network.mycelium.identity.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.swim.Timing;
import network.mycelium.identity.provider.documents.ExportedDocuments;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.Invitations;
import network.mycelium.identity.provider.membership.NewNetwork;
import network.mycelium.identity.provider.membership.PendingJoin;
import network.mycelium.identity.provider.membership.Ticket;
import network.mycelium.identity.provider.membership.Tickets;
import network.mycelium.identity.provider.presence.PresenceSettings;
import network.mycelium.identity.provider.statements.MemberProofs;
import network.mycelium.identity.provider.statements.StatementProof;
import network.mycelium.identity.provider.view.CharterView;
import network.mycelium.identity.provider.view.MemberNames;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.NodeKeys;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Sealing;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.Designate;

/// The [NetworkIdentity] service. The directory `state/network` determines which network this node belongs to.
@Component(immediate = true, configurationPid = MembershipConfig.PID)
@Designate(ocd = MembershipConfig.class)
public final class IdentityProvider implements NetworkIdentity {
    private static final Logger LOG = System.getLogger(IdentityProvider.class.getName());

    private static final Duration JOIN_RETRY = Duration.ofSeconds(5);

    private final Host host;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private final NodeKeys keys;
    private final MembershipLifecycle lifecycle;
    private final Enrollment enrollment;
    private final PendingJoin next;
    private volatile AutoCloseable addresses = () -> {};
    private final ControlLoop joining = ControlLoop.every("join after a move", JOIN_RETRY, this::joinNext);

    // Only where validators vote in one order.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile QuorumEngine engine;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile JoinRelay relay;

    private volatile PresenceSettings settings = PresenceSettings.DEFAULT;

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
                new OsgiMemberRegistry(context));
    }

    IdentityProvider(
            Path directory,
            Host host,
            PubSub pubSub,
            Envelopes envelopes,
            Sealing sealing,
            NodeKeys keys,
            InstantSource clock,
            MemberRegistry registry) {
        var files = new NetworkDirectory(directory);
        this.host = host;
        this.envelopes = envelopes;
        this.clock = clock;
        this.keys = keys;
        this.lifecycle = new MembershipLifecycle(
                files,
                host,
                envelopes,
                clock,
                () -> new Membership(files, host, pubSub, envelopes, sealing, clock, () -> settings, () -> engine),
                registry);
        this.enrollment = new Enrollment(lifecycle, files, host, envelopes, clock, () -> relay);
        this.next = files.pendingJoin();
    }

    /// Resumes on another thread, because users of a member's services need this service to be registered first.
    @Activate
    void activate(MembershipConfig config) {
        configure(config);
        Thread.ofVirtual().name("identity").start(() -> {
            try {
                resume();
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.ERROR, "this node cannot load its network: " + e.getMessage(), e);
            }
        });
    }

    /// Timeouts change without a restart. The bounds apply also to values that bypass the settings files.
    @Modified
    void configure(MembershipConfig config) {
        Timing timing = Timing.of(
                Math.clamp(config.heartbeat_millis(), MembershipConfig.MIN_HEARTBEAT, MembershipConfig.MAX_HEARTBEAT),
                Math.clamp(config.suspect_heartbeats(), Timing.MIN_HEARTBEATS, MembershipConfig.MAX_HEARTBEATS),
                1000L * Math.clamp(config.dead_seconds(), MembershipConfig.MIN_DEAD, MembershipConfig.MAX_DEAD));
        settings = new PresenceSettings(timing, config.power().equalsIgnoreCase(MembershipConfig.ECO));
        current().ifPresent(membership -> membership.presence().reconfigure());
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void setAddresses(AddressManager manager) {
        // On another thread, because the manager holds its lock, and presence asks it for the addresses.
        addresses = manager.listen(_ -> Thread.ofVirtual()
                .name("addresses")
                .start(() ->
                        current().ifPresent(membership -> membership.presence().addressesChanged())));
    }

    void unsetAddresses(AddressManager manager) throws Exception {
        addresses.close();
    }

    void resume() throws IOException {
        lifecycle.resume();
        if (next.exists() && !next.isHeldBack()) {
            joining.start();
        }
    }

    private void joinNext() throws IOException, IdentityException {
        synchronized (lifecycle) {
            if (joining.isClosed()) {
                return;
            }
            if (next.exists() && current().isEmpty()) {
                PendingJoin.Request request = next.read();
                join(request.ticket(), request.name());
            }
            next.clear();
            joining.close();
        }
    }

    private Membership membership() throws IdentityException {
        return lifecycle.require();
    }

    private Optional<Membership> current() {
        return lifecycle.current();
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

    @Override
    public Founding init(String name, boolean recovery, OptionalInt threshold, String founder)
            throws IdentityException {
        synchronized (lifecycle) {
            return enrollment.init(name, recovery, threshold, founder);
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
                CharterView.network(checked.genesis()), checked.charter(), MemberView.statement(checked.held()));
    }

    @Override
    public byte[] proveMembers(Collection<PeerId> peers) throws IdentityException {
        return membership().documents().store(store -> MemberProofs.prove(store, peers));
    }

    @Override
    public ProvenMembers verifyMembers(byte[] proof) throws IdentityException {
        return MemberProofs.verify(proof, new NodeSigner(envelopes).check(), clock);
    }

    @Override
    public void alone() throws IdentityException {
        membership().sync().complete();
        membership().audit().append(clock.instant(), "alone", "");
    }

    @Override
    public String invite(Invitation invitation) throws IdentityException {
        return membership().invitations().invite(invitation);
    }

    @Override
    public Network join(String text, String name) throws IdentityException {
        synchronized (lifecycle) {
            return enrollment.join(text, name);
        }
    }

    @Override
    public Network recoverNetwork(byte[] genesis, Multiaddr address, String name, List<String> codes)
            throws IdentityException {
        synchronized (lifecycle) {
            return enrollment.recover(genesis, address, name, codes);
        }
    }

    @Override
    public Network enter(byte[] genesis, Multiaddr address) throws IdentityException {
        synchronized (lifecycle) {
            return enrollment.enter(genesis, address);
        }
    }

    @Override
    public void leave() throws IdentityException {
        lifecycle.leave();
    }

    @Override
    public TicketInfo readTicket(String text) throws IdentityException {
        Ticket ticket = Tickets.read(envelopes, text);
        return new TicketInfo(ticket.network().toString(), ticket.issuer(), ticket.addresses(), ticket.expires());
    }

    @Override
    public void redeem(String ticket, PeerId peer, String name, boolean dryRun) throws IdentityException {
        Invitations invitations = membership().invitations();
        invitations.redeem(invitations.read(ticket), peer, name.isEmpty() ? MemberNames.byDefault(peer) : name, dryRun);
    }

    @Override
    public void leaveFor(String ticket, String name) throws IdentityException {
        String chosen = name.isEmpty() ? MemberNames.byDefault(host.id()) : name;
        synchronized (lifecycle) {
            joining.close();
            lifecycle.leaveFor(
                    new PendingJoin.Request(ticket, chosen), readTicket(ticket).network());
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
    public boolean isCloned(PeerId peer) {
        return current()
                .filter(m -> m.status().clones().clones().containsKey(peer))
                .isPresent();
    }

    @Override
    public Optional<Member> member(PeerId peer) {
        return current().flatMap(m -> m.member(peer));
    }

    @Override
    public void revoke(PeerId peer) throws IdentityException {
        membership().administration().revoke(peer);
    }

    @Override
    public PeerId rotateKey(List<String> codes) throws IdentityException {
        synchronized (lifecycle) {
            return membership().administration().rotateKey(keys, codes);
        }
    }

    @Override
    public Statement recover(PeerId lost, PeerId next) throws IdentityException {
        return membership().administration().recover(lost, next);
    }

    @Override
    public Statement confirm(PeerId member) throws IdentityException {
        return membership().administration().confirm(member);
    }

    @Override
    public Statement rename(PeerId member, String name) throws IdentityException {
        return membership().administration().rename(member, name);
    }

    @Override
    public Statement relabel(PeerId member, Map<String, String> labels) throws IdentityException {
        return membership().administration().relabel(member, labels);
    }

    @Override
    public Statement readmit(PeerId id, PeerId next) throws IdentityException {
        return membership().administration().readmit(id, next);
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
    void deactivate() {
        joining.cancel();
        lifecycle.close();
    }
}
