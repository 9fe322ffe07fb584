package network.mycelium.identity.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity.Invitation;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.swim.Timing;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.audit.AuditCheck;
import network.mycelium.identity.provider.audit.AuditHeads;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.charters.CharterSigning;
import network.mycelium.identity.provider.charters.NetworkCharters;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.OwnDocuments;
import network.mycelium.identity.provider.documents.SignerFile;
import network.mycelium.identity.provider.exchange.StatementExchange;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.CertificateRenewal;
import network.mycelium.identity.provider.membership.CertificateTerms;
import network.mycelium.identity.provider.membership.Certificates;
import network.mycelium.identity.provider.membership.CloneDetector;
import network.mycelium.identity.provider.membership.DecidedMembers;
import network.mycelium.identity.provider.membership.JoinProtocol;
import network.mycelium.identity.provider.membership.KeyRotation;
import network.mycelium.identity.provider.membership.MemberConnections;
import network.mycelium.identity.provider.membership.MembershipProof;
import network.mycelium.identity.provider.membership.Ticket;
import network.mycelium.identity.provider.membership.Tickets;
import network.mycelium.identity.provider.presence.SwimPresence;
import network.mycelium.identity.provider.presence.SwimStreams;
import network.mycelium.identity.provider.sealed.ContentKeys;
import network.mycelium.identity.provider.sealed.SealedDocuments;
import network.mycelium.identity.provider.statements.NetworkStatements;
import network.mycelium.identity.provider.statements.QuorumDocuments;
import network.mycelium.identity.provider.upgrade.Succession;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.NodeKeys;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Sealing;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.Topic;
import network.mycelium.node.command.Access;
import network.mycelium.support.loop.ControlLoop;

/// This node as a member of one network, from when it joins or boots until it leaves or stops.
final class Membership implements JoinProtocol.Issuer, AutoCloseable {
    private static final Logger LOG = System.getLogger(Membership.class.getName());
    static final String GENESIS = "genesis";
    /// Where the node was that let this one in: a line for each of its addresses.
    static final String ISSUER = "issuer";
    private static final Duration TICK = Duration.ofMinutes(1);
    /// Less than the other side's patience.
    private static final Duration UNTIL_COMPARED = Duration.ofSeconds(5);

    /// How long members have to acknowledge that this node leaves. Those of format 2 never do.
    private static final Duration UNTIL_LEFT = Duration.ofSeconds(3);

    private static final Duration MAX_TICKET_LIFE = Duration.ofDays(365);

    private final Path folder;
    private final Network network;
    private final Host host;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private final NetworkDocuments documents;
    private final NetworkStatements statements;
    private final Certificates certificates;
    private final CharterSigning signing;
    private final NetworkCharters charters;
    private final Tickets tickets;
    private final AuditLog audit;
    private final AuditCheck check;
    private final KeyRotation rotation;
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

    /// @param folder where all of it is kept, with the genesis document in it
    /// @param engines gives null while nothing has the validators vote
    Membership(
            Path folder,
            Host host,
            PubSub pubSub,
            Envelopes envelopes,
            Sealing sealing,
            InstantSource clock,
            Supplier<Timing> timing,
            Supplier<QuorumEngine> engines)
            throws IOException {
        Document<Genesis> genesis = genesis(folder);
        this.folder = folder;
        this.network = network(genesis);
        this.host = host;
        this.envelopes = envelopes;
        this.clock = clock;
        this.audit = new AuditLog(folder.resolve("audit.log"));
        var signer = new NodeSigner(envelopes);
        var heads = new AuditHeads(audit, envelopes, folder.resolve("audit-heads"));
        this.documents = new NetworkDocuments(genesis, folder, signer, clock, this::clocks);
        this.presence = new SwimPresence(host, this::keys, envelopes, heads, folder, clock, timing);
        this.roster = new MemberRoster(documents, presence, envelopes.self());
        var own = new OwnDocuments(folder.resolve("own"), clock.millis());
        var memory = new SignerFile(folder.resolve("signer"));
        // What this node said is on its disk, even if a full one had no room for it among the others.
        own.items().forEach(item -> documents.take(item, Sender.DISK));
        this.statements = new NetworkStatements(documents, own, signer, memory, clock, audit, engines, roster);
        if (roster.isDeserted()) {
            statements.compared();
        }
        this.certificates = new Certificates(documents, statements, memory);
        this.signing = new CharterSigning(documents, statements, own, signer, memory, clock);
        this.charters = new NetworkCharters(documents, signing, certificates, clock, audit);
        this.rotation = new KeyRotation(folder, signer, documents);
        rotation.finish();
        this.tickets = new Tickets(folder.resolve("tickets"), envelopes);
        this.proof = new MembershipProof(envelopes, documents);
        this.exchange = new StatementExchange(host, documents, statements::compared);
        this.check = new AuditCheck(host, audit, heads, this::member);
        this.decisions = new DecidedMembers(documents, statements, certificates);
        this.quorum = new QuorumDocuments(documents, statements);
        this.renewal = new CertificateRenewal(documents, certificates, presence, audit, envelopes.self(), clock);
        this.connections = new MemberConnections(host, roster::others, presence, issuer(folder.resolve(ISSUER)));
        this.contentKeys = new ContentKeys(
                network.id(), host, sealing, statements, this::member, roster::alive, folder.resolve("sealed-keys"));
        this.sealed = new SealedDocuments(statements, contentKeys, this::certified, envelopes.self());
        this.clones = new CloneDetector(host, envelopes);
        this.status = new MembershipStatus(roster, statements, proof, exchange, clones, System.nanoTime());
        this.topic = pubSub.join("/mycelium/%s/statements".formatted(network.id()));
    }

    /// @throws IOException if it is of a network that this version cannot be in, which the message says
    private static Document<Genesis> genesis(Path folder) throws IOException {
        try {
            return Document.genesis(Files.readAllBytes(folder.resolve(GENESIS)));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "%s: %s. `network leave` forgets it.".formatted(folder.resolve(GENESIS), e.getMessage()), e);
        }
    }

    static Network network(Document<Genesis> genesis) {
        var first = genesis.content().charter().content();
        return new Network(
                genesis.hash().toString(),
                genesis.content().name(),
                Instant.ofEpochMilli(genesis.content().created()),
                first.operators().stream().map(o -> NodeSigner.peer(o.key())).toList(),
                first.needed("directive"));
    }

    static Map<PeerId, List<Multiaddr>> issuer(Path file) throws IOException {
        Map<PeerId, List<Multiaddr>> found = new HashMap<>();
        if (Files.exists(file)) {
            for (String line : new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String[] words = line.split(" ", 2);
                try {
                    found.computeIfAbsent(PeerId.parse(words[0]), peer -> new ArrayList<>())
                            .add(Multiaddr.parse(words[1]));
                } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                    LOG.log(Level.WARNING, "a line of {0} is dropped: {1}", file, e.getMessage());
                }
            }
        }
        return found;
    }

    /// Of the members that are connected; none before this node hears anybody.
    private List<Long> clocks() {
        SwimPresence heard = presence;
        return heard == null ? List.of() : heard.clocks();
    }

    /// Offers what members offer each other.
    void start() {
        offers.add(host.handle(MembershipProof.PROTOCOL, proof));
        offers.add(host.handle(JoinProtocol.PROTOCOL, stream -> {
            try {
                JoinProtocol.answer(stream, this);
            } finally {
                proof.isOver(stream.connection());
            }
        }));
        if (Succession.isIn(folder)) {
            offers.add(host.handle(Succession.PROTOCOL, stream -> {
                try {
                    new Succession(folder, documents).handle(stream);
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
        offers.add(sealed);
        offers.add(host.handle(SwimStreams.PROTOCOL, presence.streams()));
        offers.add(host.listen(exchange));
        offers.add(host.listen(presence.streams()));
        offers.add(host.listen(connections));
        documents.announcements().watch(this::changed);
        // Not by the thread that brings it, which gossip waits for.
        documents.spread(
                topic, exchange::ask, peer -> Thread.ofVirtual().name("forger").start(() -> host.disconnect(peer)));
        exchange.start();
    }

    /// Once the other side's proof can be judged here, and this node's own is offered.
    void connect() {
        presence.start();
        connections.start();
        renewal.start();
        clones.start();
        sealed.start();
        loop.start();
    }

    private void tick() throws IOException {
        documents.tick(TICK);
        roster.prune();
    }

    /// Whoever is no member any more is disconnected, and keys that ended are remembered.
    private void changed() {
        presence.membersChanged();
        renewal.changed();
        host.connections().stream()
                .map(Connection::peer)
                .filter(documents::isFormer)
                .forEach(host::disconnect);
        try {
            certificates.rememberReplaced();
            statements.compactTogether();
        } catch (IdentityException e) {
            LOG.log(Level.WARNING, e.getMessage(), e);
        }
    }

    /// Includes the members that have left.
    private List<Member> certified() {
        return documents.view(MemberView::all);
    }

    /// Of those who belong to the network now.
    private List<PeerId> keys() {
        return certified().stream()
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

    Certificates certificates() {
        return certificates;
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
        return documents.view(view -> view.member(peer));
    }

    boolean isMember() {
        return documents.view(view -> view.isMember(envelopes.self()));
    }

    private boolean isOperator(PeerId peer) {
        return documents.read(holding -> holding.isOperator(Key.of(peer)));
    }

    /// What directives select the founder by; that it speaks for the network says the charter.
    void certifyFounder(String name) throws IdentityException {
        certificates.admit(
                envelopes.self(), name, new CertificateTerms(Access.STANDARD, List.of("sclerotium"), Map.of()));
    }

    String invite(Invitation invitation) throws IdentityException {
        if (!isOperator(envelopes.self())) {
            throw new IdentityException(
                    Kind.DENIED, "This node is no operator of %s: ask one to invite.".formatted(network.name()));
        }
        if (invitation.uses() < 1
                || !invitation.life().isPositive()
                || invitation.life().compareTo(MAX_TICKET_LIFE) > 0) {
            throw new IdentityException(
                    Kind.INVALID, "A ticket is good for one use or more, and for some time, a year at most.");
        }
        Instant now = clock.instant();
        CertificateTerms terms = terms(invitation);
        String ticket = tickets.make(
                network.name(),
                documents.genesis().hash(),
                documents.tip(),
                host.addresses(),
                now,
                invitation.life(),
                invitation.uses(),
                terms);
        audit.append(
                now,
                "invite",
                "%s access, roles %s, %d uses until %s"
                        .formatted(
                                invitation.access(),
                                invitation.roles(),
                                invitation.uses(),
                                now.plus(invitation.life())));
        return ticket;
    }

    private static CertificateTerms terms(Invitation invitation) throws IdentityException {
        try {
            return new CertificateTerms(invitation.access(), invitation.roles(), invitation.labels());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, e.getMessage() + ".", e);
        }
    }

    @Override
    public Ticket read(String ticket) throws IdentityException {
        return Tickets.read(envelopes, ticket);
    }

    @Override
    public JoinProtocol.Welcome welcome(Ticket ticket, Stream from, String name) throws IdentityException {
        PeerId peer = from.peer();
        // First whether it is this node's: who brings one of his own learns nothing else.
        tickets.check(ticket, documents.genesis().hash(), clock.instant());
        if (!isOperator(envelopes.self())) {
            throw new IdentityException(Kind.DENIED, "The node that made the ticket is no operator any more");
        }
        if (!documents.path().contains(ticket.tip().charter())) {
            throw new IdentityException(
                    Kind.DENIED, "The charter that the ticket names was undone; ask for a new ticket");
        }
        // No use is lost while this node may not speak.
        statements.awaitCompared(UNTIL_COMPARED);
        // The node left, missed the answer, or has the place of a lost key. It takes a use only if its terms change.
        boolean again = documents.view(view -> view.isMember(peer));
        if (!again) {
            tickets.checkUses(ticket);
            certificates.checkAdmissible(peer, name);
            tickets.use(ticket, documents.genesis().hash(), clock.instant());
            certificates.admit(peer, name, ticket.terms());
        } else {
            var changed = certificates.changedBy(peer, name, ticket.terms(), presence.hasLeft(peer));
            if (changed.isPresent()) {
                tickets.use(ticket, documents.genesis().hash(), clock.instant());
                certificates.replace(peer, changed.get());
            }
        }
        audit.append(
                clock.instant(),
                "admit",
                again
                        ? "%s again".formatted(peer)
                        : "%s as %s, %s access"
                                .formatted(peer, name, ticket.terms().access()));
        LOG.log(Level.INFO, "admitted {0} as {1} to {2}", peer, name, network.name());
        return new JoinProtocol.Welcome(documents.genesis().bytes(), documents.everything());
    }

    void revoke(PeerId peer) throws IdentityException {
        if (isOperator(peer)) {
            throw new IdentityException(
                    Kind.DENIED,
                    "%s is an operator, by the charter: `network charter remove` takes it out.".formatted(peer));
        }
        certificates.revoke(peer);
        audit.append(clock.instant(), "revoke", peer.toString());
    }

    Statement recover(PeerId lost, PeerId next) throws IdentityException {
        if (isOperator(lost)) {
            throw new IdentityException(
                    Kind.DENIED,
                    "%s is an operator, by the charter: `network charter replace` gives it another key."
                            .formatted(lost));
        }
        Statement said = certificates.recover(lost, next);
        audit.append(clock.instant(), "recover", "%s is %s now".formatted(lost, next));
        return said;
    }

    Statement confirm(PeerId peer) throws IdentityException {
        Statement said = certificates.confirm(peer);
        audit.append(clock.instant(), "confirm", peer.toString());
        return said;
    }

    Statement rename(PeerId peer, String name) throws IdentityException {
        if (isOperator(peer)) {
            throw new IdentityException(
                    Kind.DENIED, "An operator's name is in the charter. Change it with `network charter rename`.");
        }
        Statement said = certificates.rename(peer, name);
        audit.append(clock.instant(), "rename", "%s to %s".formatted(peer, name));
        return said;
    }

    Statement relabel(PeerId peer, Map<String, String> labels) throws IdentityException {
        Statement said = certificates.relabel(peer, labels);
        audit.append(clock.instant(), "label", "%s %s".formatted(peer, labels));
        return said;
    }

    Statement readmit(PeerId id, PeerId next) throws IdentityException {
        Statement said = certificates.readmit(id, next);
        audit.append(clock.instant(), "readmit", "%s is %s now".formatted(id, next));
        return said;
    }

    /// @param codes recovery codes, which an operator's node needs
    PeerId rotateKey(NodeKeys keys, List<String> codes) throws IdentityException {
        PeerId next = rotation.rotate(keys, signer -> {
            sealFor(NodeSigner.peer(signer.key()));
            return isOperator(envelopes.self()) ? signing.ownKey(signer, codes) : List.of();
        });
        audit.append(clock.instant(), "rotate", "%s is %s now".formatted(envelopes.self(), next));
        return next;
    }

    private void sealFor(PeerId next) throws IdentityException {
        try {
            contentKeys.sealFor(next);
        } catch (IOException e) {
            throw new IdentityException(
                    Kind.STORAGE, "What is sealed for this node cannot be kept for its next key: " + e.getMessage(), e);
        }
    }

    void pin(Pin pin) throws IOException {
        documents.pin(pin);
    }

    @Override
    public void close() {
        loop.close();
        // Its streams last as long as connections: whoever takes the protocol back would wait for them.
        presence.close();
        for (AutoCloseable offer : offers.reversed()) {
            try {
                offer.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "something of the network was not taken back", e);
            }
        }
        exchange.close();
        renewal.close();
        connections.close();
        topic.close();
    }
}
