package network.mycelium.identity.provider.membership;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.member.Exclusion;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.statements.StatementSigner;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// Has members cut off and let in by statements that others may have to sign. Thread-safe.
public final class DecidedMembers implements MemberDecisions {
    /// So long a node that was let in may take to come.
    private static final Duration ADMISSION_LIFE = Duration.ofDays(30);

    private static final Duration FOREVER = Duration.ofDays(100 * 365);

    private final NetworkDocuments documents;
    private final StatementSigner statements;
    private final Certificates certificates;

    public DecidedMembers(NetworkDocuments documents, StatementSigner statements, Certificates certificates) {
        this.documents = documents;
        this.statements = statements;
        this.certificates = certificates;
    }

    @Override
    public Statement exclude(PeerId member, String reason, byte[] evidence, Duration life) throws IdentityException {
        if (documents.read(holding -> holding.isOperator(Key.of(member)))) {
            throw new IdentityException(
                    Kind.DENIED, "%s is an operator. Remove it with `network charter remove`.".formatted(member));
        }
        return say(member, reason, evidence, false, life);
    }

    @Override
    public Statement include(PeerId member, String reason) throws IdentityException {
        return say(member, reason, new byte[0], true, FOREVER);
    }

    private Statement say(PeerId member, String reason, byte[] evidence, boolean lifted, Duration life)
            throws IdentityException {
        byte[] body;
        try {
            body = new Exclusion(reason, evidence, lifted).toBytes();
        } catch (MalformedDocument e) {
            throw new IdentityException(Kind.INVALID, "%s.".formatted(e.getMessage()), e);
        }
        Register register = Register.exclusion(certificates.known(member).id());
        return statements.publish(register, body, life, lifted ? "include" : "exclude");
    }

    @Override
    public Statement admit(PeerId peer, String name, Access access, List<String> roles, Map<String, String> labels)
            throws IdentityException {
        if (access == Access.FULL) {
            throw new IdentityException(
                    Kind.INVALID,
                    "A node cannot be admitted as an operator. Admit it as a member, then run `network"
                            + " charter add NAME`.");
        }
        certificates.checkAdmissible(peer, name);
        MemberBody certificate;
        try {
            certificate = new CertificateTerms(access, roles, labels).certificate(1, Key.of(peer), name);
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, "%s.".formatted(e.getMessage()), e);
        }
        return statements.publish(
                new Register(ADMISSION, peer.toString()), certificate.toBytes(), ADMISSION_LIFE, "admit");
    }
}
