package network.mycelium.identity.provider.membership;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.libp2p.PeerId;

/// Certifies whom a decision lets in, on an operator's node. A decision is good for one certificate: who was revoked
/// since is not let in by it again.
final class Admissions {
    private static final Logger LOG = System.getLogger(Admissions.class.getName());

    private final NetworkDocuments documents;
    private final Certificates certificates;
    private final AuditLog audit;
    private final InstantSource clock;

    Admissions(NetworkDocuments documents, Certificates certificates, AuditLog audit, InstantSource clock) {
        this.documents = documents;
        this.certificates = certificates;
        this.audit = audit;
        this.clock = clock;
    }

    /// Whom nobody has certified yet.
    private List<Statement> due() {
        return documents.of(MemberDecisions.ADMISSION).stream()
                .filter(admission -> documents.read(holding ->
                        holding.holds(Register.member(admission.key())).isEmpty()))
                .toList();
    }

    boolean isAnyDue() {
        return !due().isEmpty();
    }

    /// @param isOwnTask whether this operator's node certifies a member, and no other one's
    /// @return whether all was done that is this node's task
    boolean certify(Predicate<String> isOwnTask) {
        boolean done = true;
        for (Statement admission : due()) {
            if (isOwnTask.test(admission.key())) {
                done &= certify(admission);
            }
        }
        return done;
    }

    private boolean certify(Statement admission) {
        try {
            MemberBody terms = MemberBody.parse(admission.key(), admission.body());
            certificates.admit(PeerId.parse(admission.key()), terms.name(), CertificateTerms.of(terms));
            audit.append(clock.instant(), "admit", "%s as %s, by a decision".formatted(admission.key(), terms.name()));
            return true;
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "the admission of {0} is invalid: {1}", admission.key(), e.getMessage());
            return true;
        } catch (IdentityException e) {
            LOG.log(Level.WARNING, "{0} is not certified: {1}", admission.key(), e.getMessage());
            return false;
        }
    }
}
