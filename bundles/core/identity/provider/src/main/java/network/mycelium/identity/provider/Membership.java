package network.mycelium.identity.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.Network;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.provider.audit.AuditCheck;
import network.mycelium.identity.provider.audit.AuditHeads;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.audit.RollbackWatch;
import network.mycelium.identity.provider.charters.CharterSigning;
import network.mycelium.identity.provider.charters.NetworkCharters;
import network.mycelium.identity.provider.compat.Succession;
import network.mycelium.identity.provider.documents.DocumentGossip;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.OwnDocuments;
import network.mycelium.identity.provider.documents.SignerFile;
import network.mycelium.identity.provider.exchange.StatementExchange;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.CertificateRenewal;
import network.mycelium.identity.provider.membership.Certificates;
import network.mycelium.identity.provider.membership.CloneDetector;
import network.mycelium.identity.provider.membership.DecidedMembers;
import network.mycelium.identity.provider.membership.Invitations;
import network.mycelium.identity.provider.membership.JoinProtocol;
import network.mycelium.identity.provider.membership.KeyRotation;
import network.mycelium.identity.provider.membership.MemberConnections;
import network.mycelium.identity.provider.membership.MembershipProof;
import network.mycelium.identity.provider.membership.Tickets;
import network.mycelium.identity.provider.presence.PresenceSettings;
import network.mycelium.identity.provider.presence.SwimPresence;
import network.mycelium.identity.provider.presence.SwimStreams;
import network.mycelium.identity.provider.sealed.ContentKeys;
import network.mycelium.identity.provider.sealed.SealedDocuments;
import network.mycelium.identity.provider.statements.FirstSync;
import network.mycelium.identity.provider.statements.NetworkStatements;
import network.mycelium.identity.provider.statements.OwnDocumentReplay;
import network.mycelium.identity.provider.statements.QuorumDocuments;
import network.mycelium.identity.provider.statements.SigningPolicy;
import network.mycelium.identity.provider.statements.StatementSigner;
import network.mycelium.identity.provider.view.CharterView;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Sealing;
import network.mycelium.libp2p.Topic;
import network.mycelium.support.loop.ControlLoop;

/// This node as a member of one network, from when it joins or boots until it leaves or stops.
final class Membership implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Membership.class.getName());
    private static final Duration TICK = Duration.ofMinutes(1);

    /// How long members have to acknowledge that this node leaves. Those of format 2 never do.
    private static final Duration UNTIL_LEFT = Duration.ofSeconds(15);

    private final Path directory;
    private final Network network;
    private final Host host;
    private final PeerId self;
    private final FirstSync sync = new FirstSync(this::isConnected);
    private final NetworkDocuments documents;
    private final NetworkStatements statements;
    private final Certificates certificates;
    private final StatementSigner signer;
    private final NetworkCharters charters;
    private final Invitations invitations;
    private final AuditLog audit;
    private final AuditCheck check;
    private final RollbackWatch rollbacks;
    private final MemberAdministration administration;
    private final CertificateRenewal renewal;
    private final DecidedMembers decisions;
    private final QuorumDocuments quorum;
    private final MembershipProof proof;
    private final StatementExchange exchange;
    private final MemberConnections connections;
    private final SwimPresence presence;
    private final MemberRoster roster;
    private final CloneDetector clones;
    private final MembershipStatus status;
    private final ContentKeys contentKeys;
    private final SealedDocuments sealed;
    private final Topic topic;
    private final ControlLoop loop =
            ControlLoop.every("network", TICK, this::tick).delayed();
    private final List<AutoCloseable> offers = new ArrayList<>();
    private volatile boolean leaving;

    /// Loads the network whose genesis document is in the directory.
    ///
    /// @param engines supplies null while this node has no consensus engine
    Membership(
            NetworkDirectory files,
            Host host,
            PubSub pubSub,
            Envelopes envelopes,
            Sealing sealing,
            InstantSource clock,
            Supplier<PresenceSettings> settings,
            Supplier<QuorumEngine> engines)
            throws IOException {
        Document<Genesis> genesis = files.genesis();

        this.directory = files.path();
        this.network = CharterView.network(genesis);
        this.host = host;
        this.self = envelopes.self();
        this.audit = new AuditLog(directory.resolve("audit.log"));
        var key = new NodeSigner(envelopes);
        var heads = new AuditHeads(audit, envelopes, directory.resolve("audit-heads"));
        this.documents = new NetworkDocuments(genesis, directory, key, clock, this::clocks);
        this.presence = new SwimPresence(host, this::keys, envelopes, heads, directory, clock, settings);
        this.roster = new MemberRoster(documents, presence, self);
        var own = new OwnDocuments(directory.resolve("own"), clock.millis());
        var memory = new SignerFile(directory.resolve("signer"));
        // The archive may lack documents of this node if the disk was full.
        own.items().forEach(item -> documents.take(item, Sender.DISK));
        var policy = new SigningPolicy(documents, key, memory, clock);
        this.signer = new StatementSigner(documents, own, key, policy, sync, clock, audit, engines, roster);
        this.statements = new NetworkStatements(documents, signer, policy, sync, key.key(), clock, engines);
        new OwnDocumentReplay(documents, own).start();
        if (policy.isAlone() || roster.isDeserted()) {
            sync.complete();
        }
        this.certificates = new Certificates(documents, signer, sync, memory);
        var signing = new CharterSigning(documents, policy, sync, own, key, memory, clock);
        this.charters = new NetworkCharters(documents, signing, certificates, clock, audit);
        var rotation = new KeyRotation(directory, key, documents);
        rotation.finish();
        var tickets = new Tickets(directory.resolve("tickets"), envelopes);
        this.invitations =
                new Invitations(documents, tickets, certificates, sync, presence, audit, host, envelopes, clock);
        this.proof = new MembershipProof(envelopes, documents);
        BooleanSupplier eco = () -> settings.get().eco();
        this.exchange = new StatementExchange(host, documents, this::synced, eco);
        this.check = new AuditCheck(host, audit, heads, this::member);
        this.rollbacks = new RollbackWatch(directory, self, audit, heads, check, clock);
        this.decisions = new DecidedMembers(documents, signer, certificates);
        this.quorum = new QuorumDocuments(documents, signer, policy);
        this.renewal = new CertificateRenewal(documents, certificates, presence, audit, self, clock);
        this.connections = new MemberConnections(host, roster::others, presence, files.issuer(), eco);
        this.contentKeys = new ContentKeys(
                network.id(), host, sealing, statements, this::member, roster::alive, directory.resolve("sealed-keys"));
        this.sealed = new SealedDocuments(statements, contentKeys, documents::certified, self);
        this.administration =
                new MemberAdministration(documents, certificates, rotation, signing, contentKeys, audit, self, clock);
        this.clones = new CloneDetector(host, envelopes);
        this.status = new MembershipStatus(
                roster, signer, sync, proof, exchange, clones, rollbacks, presence, System.nanoTime());
        this.topic = pubSub.join("/mycelium/%s/statements".formatted(network.id()));
    }

    private void synced() {
        sync.complete();
        rollbacks.synced();
    }

    /// Of the members that are connected; none before this node hears anybody.
    private List<Long> clocks() {
        SwimPresence heard = presence;
        return heard == null ? List.of() : heard.clocks();
    }

    /// Offers what members offer each other.
    void start() {
        offers.add(host.handle(MembershipProof.PROTOCOL, proof));
        offers.add(host.handle(JoinProtocol.PROTOCOL, stream -> proof.answerJoin(stream, invitations)));
        if (Succession.isIn(directory)) {
            offers.add(host.handle(Succession.PROTOCOL, stream -> {
                try {
                    new Succession(directory, documents).handle(stream);
                } finally {
                    proof.isOver(stream.connection());
                }
            }));
        }
        offers.add(host.handle(StatementExchange.PROTOCOL, exchange));
        offers.add(host.handle(AuditCheck.PROTOCOL, check));
        offers.add(host.handle(ContentKeys.PROTOCOL, contentKeys));
        offers.add(host.handle(CloneDetector.PROTOCOL, clones));
        offers.add(host.listen(clones));
        offers.add(clones);
        offers.add(rollbacks);
        offers.add(sealed);
        offers.add(host.handle(SwimStreams.PROTOCOL, presence.streams()));
        offers.add(host.listen(exchange));
        offers.add(host.listen(presence.streams()));
        offers.add(host.listen(connections));
        documents.announcements().watch(this::changed);
        // Disconnect on another thread, because gossip waits for the validator.
        Consumer<PeerId> disconnect = peer -> Thread.ofVirtual().name("forger").start(() -> host.disconnect(peer));
        new DocumentGossip(documents, exchange::ask, disconnect).start(topic);
        exchange.start();
    }

    /// Once the other side's proof can be judged here, and this node's own is offered.
    void connect() {
        presence.start();
        connections.start();
        renewal.start();
        clones.start();
        rollbacks.start();
        sealed.start();
        loop.start();
    }

    private void tick() throws IOException {
        documents.tick(TICK);
        roster.prune();
    }

    /// Disconnects former members, and records the keys that were replaced.
    private void changed() {
        presence.membersChanged();
        renewal.changed();
        connections.changed();
        exchange.documentsChanged();
        host.connections().stream()
                .map(Connection::peer)
                .filter(documents::isFormer)
                .forEach(host::disconnect);
        try {
            certificates.rememberReplaced();
            signer.compactTogether();
        } catch (IdentityException e) {
            LOG.log(Level.WARNING, e.getMessage(), e);
        }
    }

    /// Of those who belong to the network now.
    private List<PeerId> keys() {
        return documents.certified().stream()
                .filter(member -> !member.revoked())
                .map(Member::peer)
                .toList();
    }

    MembershipProof proof() {
        return proof;
    }

    SwimPresence presence() {
        return presence;
    }

    NetworkStatements statements() {
        return statements;
    }

    FirstSync sync() {
        return sync;
    }

    StatementSigner signer() {
        return signer;
    }

    Invitations invitations() {
        return invitations;
    }

    MemberAdministration administration() {
        return administration;
    }

    MemberDecisions decisions() {
        return decisions;
    }

    Quorum quorum() {
        return quorum;
    }

    SealedStatements sealed() {
        return sealed;
    }

    NetworkCharters charters() {
        return charters;
    }

    NetworkDocuments documents() {
        return documents;
    }

    Network network() {
        return network;
    }

    AuditLog audit() {
        return audit;
    }

    AuditCheck check() {
        return check;
    }

    MemberRoster roster() {
        return roster;
    }

    MembershipStatus status() {
        return status;
    }

    /// Has [#farewell] report that this node leaves.
    void leave() {
        leaving = true;
    }

    /// If this node leaves, reports that, and waits until the members have acknowledged it by disconnecting.
    void farewell() {
        if (!leaving) {
            return;
        }
        connections.close();
        presence.leave();
        long until = System.nanoTime() + UNTIL_LEFT.toNanos();
        while (!host.connections().isEmpty() && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    Optional<Member> member(PeerId peer) {
        return documents.member(peer);
    }

    private boolean isConnected() {
        return !host.connections().isEmpty();
    }

    boolean isMember() {
        return documents.view(view -> view.isMember(self));
    }

    @Override
    public void close() {
        loop.close();
        // First, because its streams last as long as their connections, and unregistering would wait for them.
        presence.close();
        for (AutoCloseable offer : offers.reversed()) {
            try {
                offer.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "a handler of the network was not unregistered", e);
            }
        }
        exchange.close();
        renewal.close();
        connections.close();
        topic.close();
    }
}
