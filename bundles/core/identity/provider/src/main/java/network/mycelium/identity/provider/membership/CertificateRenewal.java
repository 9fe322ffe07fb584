package network.mycelium.identity.provider.membership;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Rendezvous;
import network.mycelium.identity.core.state.Alarm;
import network.mycelium.identity.core.state.MemberState;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;

/// Renews certificates before they expire, so that a network keeps working if an operator's node runs at least every
/// two months. Expired certificates are renewed too. One of the reachable operators renews each certificate; it is
/// harmless if two do. A renewal only extends the lifetime, so it never restates what an operator decided. Nodes that a
/// decision admits are certified in the same way: see [Admissions].
public final class CertificateRenewal implements AutoCloseable {
    private static final Logger LOG = System.getLogger(CertificateRenewal.class.getName());
    /// What must be left, or it is renewed.
    public static final Duration LEFT = Duration.ofDays(60);

    /// With less than this left, every operator renews a certificate, and health checks warn.
    public static final Duration OVERDUE = Duration.ofDays(30);

    /// Short, because the clock may jump, as when a host resumes from suspend.
    private static final Duration LOOK = Duration.ofMinutes(1);
    /// While it could not be done, as before the first comparison.
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final NetworkDocuments documents;
    private final Certificates certificates;
    private final Presence presence;
    private final AuditLog audit;
    private final PeerId self;
    private final InstantSource clock;
    private final Admissions admissions;
    private final ControlLoop loop = ControlLoop.adaptive("certificates", AGAIN, () -> certifyDue() ? LOOK : AGAIN);

    public CertificateRenewal(
            NetworkDocuments documents,
            Certificates certificates,
            Presence presence,
            AuditLog audit,
            PeerId self,
            InstantSource clock) {
        this.documents = documents;
        this.certificates = certificates;
        this.presence = presence;
        this.audit = audit;
        this.self = self;
        this.clock = clock;
        this.admissions = new Admissions(documents, certificates, audit, clock);
    }

    public void start() {
        loop.start();
    }

    /// @return whether all was done that is this node's task
    private boolean certifyDue() {
        boolean renewed = renew();
        return (!isOperator(self) || admissions.certify(this::isOwnTask)) && renewed;
    }

    /// Something else holds: it may let somebody in.
    public void changed() {
        if (isOperator(self) && admissions.isAnyDue()) {
            loop.wake();
        }
    }

    /// @return whether all was done that is this node's task
    private boolean renew() {
        if (!isOperator(self)
                || documents
                        .read(holding -> holding.alarms().stream())
                        .anyMatch(alarm -> alarm instanceof Alarm.Fork)) {
            return true;
        }
        if (!due().isEmpty()) {
            certificates.tryToSync();
        }
        boolean done = true;
        for (MemberState member : due()) {
            boolean overdue = member.expires() < clock.millis() + OVERDUE.toMillis();
            if (!loop.isClosed() && (overdue || isOwnTask(member.id()))) {
                done &= renew(member);
            }
        }
        return done;
    }

    private List<MemberState> due() {
        long soon = clock.millis() + LEFT.toMillis();
        return documents.read(holding -> holding.members().stream()
                .filter(member -> member.expires() != 0 && member.expires() < soon)
                .toList());
    }

    private boolean renew(MemberState member) {
        try {
            certificates.renew(member, clock.millis());
            audit.append(clock.instant(), "renew", member.id());
            return true;
        } catch (IdentityException e) {
            LOG.log(
                    Level.WARNING,
                    "the certificate of {0} is not renewed: {1}",
                    member.member().name(),
                    e.getMessage());
            return false;
        }
    }

    private boolean isOperator(PeerId peer) {
        return documents.read(holding -> holding.isOperator(Key.of(peer)));
    }

    private boolean isOwnTask(String member) {
        List<String> able = presence.present().stream()
                .map(Presence.Present::peer)
                .filter(this::isOperator)
                .map(PeerId::toString)
                .toList();
        List<String> order = Rendezvous.order(member, able);
        return !order.isEmpty() && order.getFirst().equals(self.toString());
    }

    @Override
    public void close() {
        loop.close();
    }
}
