package network.mycelium.identity.provider.membership;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.NetworkIdentity.Invitation;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.presence.SwimPresence;
import network.mycelium.identity.provider.statements.FirstSync;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;

/// Issues join tickets, and admits the nodes that present them. Thread-safe.
public final class Invitations implements JoinProtocol.Issuer {
    private static final Logger LOG = System.getLogger(Invitations.class.getName());
    /// For a connection to a member. With the sync, it is shorter than the timeout of the joining node.
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration MAX_TICKET_LIFE = Duration.ofDays(365);

    private final NetworkDocuments documents;
    private final Tickets tickets;
    private final Certificates certificates;
    private final FirstSync sync;
    private final SwimPresence presence;
    private final AuditLog audit;
    private final Host host;
    private final Envelopes envelopes;
    private final InstantSource clock;

    public Invitations(
            NetworkDocuments documents,
            Tickets tickets,
            Certificates certificates,
            FirstSync sync,
            SwimPresence presence,
            AuditLog audit,
            Host host,
            Envelopes envelopes,
            InstantSource clock) {
        this.documents = documents;
        this.tickets = tickets;
        this.certificates = certificates;
        this.sync = sync;
        this.presence = presence;
        this.audit = audit;
        this.host = host;
        this.envelopes = envelopes;
        this.clock = clock;
    }

    public String invite(Invitation invitation) throws IdentityException {
        if (!isOperator()) {
            throw new IdentityException(
                    Kind.DENIED,
                    "This node is not an operator of %s. Ask an operator for a ticket.".formatted(networkName()));
        }
        if (invitation.uses() < 1
                || !invitation.life().isPositive()
                || invitation.life().compareTo(MAX_TICKET_LIFE) > 0) {
            throw new IdentityException(
                    Kind.INVALID, "A ticket requires at least one use, and a positive lifetime of at most one year.");
        }
        Instant now = clock.instant();
        CertificateTerms terms = terms(invitation);
        String ticket = tickets.make(
                networkName(),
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
        // A node that moves was admitted in advance, and may arrive after its ticket has expired.
        boolean late = ticket.expires().isBefore(clock.instant())
                && documents.view(view -> view.isMember(peer))
                && !presence.hasLeft(peer);
        if (late) {
            tickets.check(ticket, documents.genesis().hash(), ticket.expires());
        } else {
            redeem(ticket, peer, name, false);
        }
        return new JoinProtocol.Welcome(documents.genesis().bytes(), documents.everything());
    }

    /// Certifies a node on the terms of a ticket.
    ///
    /// @param dryRun only check that it would succeed
    public void redeem(Ticket ticket, PeerId peer, String name, boolean dryRun) throws IdentityException {
        // Check the ticket first, so that a peer with a foreign ticket learns nothing else.
        tickets.check(ticket, documents.genesis().hash(), clock.instant());
        if (!isOperator()) {
            throw new IdentityException(Kind.DENIED, "The ticket's issuer is no longer an operator");
        }
        if (!documents.path().contains(ticket.tip().charter())) {
            throw new IdentityException(
                    Kind.DENIED, "The charter that the ticket names was undone; ask for a new ticket");
        }
        // Wait before the ticket is used, so that a refusal does not cost a use.
        sync.await(SYNC_TIMEOUT);
        // The node left, missed the answer, or has the place of a lost key. It takes a use only if its terms change.
        boolean again = documents.view(view -> view.isMember(peer));
        Optional<MemberBody> changed =
                again ? certificates.changedBy(peer, name, ticket.terms(), presence.hasLeft(peer)) : Optional.empty();
        if (!again || changed.isPresent()) {
            tickets.checkUses(ticket);
        }
        if (!again) {
            certificates.checkAdmissible(peer, name);
        }
        if (dryRun) {
            return;
        }
        if (!again) {
            tickets.use(ticket, documents.genesis().hash(), clock.instant());
            certificates.admit(peer, name, ticket.terms());
        } else if (changed.isPresent()) {
            tickets.use(ticket, documents.genesis().hash(), clock.instant());
            certificates.replace(peer, changed.get());
        }
        audit.append(
                clock.instant(),
                "admit",
                again
                        ? "%s again".formatted(peer)
                        : "%s as %s, %s access"
                                .formatted(peer, name, ticket.terms().access()));
        LOG.log(Level.INFO, "admitted {0} as {1} to {2}", peer, name, networkName());
    }

    private boolean isOperator() {
        return documents.read(holding -> holding.isOperator(Key.of(envelopes.self())));
    }

    private String networkName() {
        return documents.genesis().content().name();
    }
}
