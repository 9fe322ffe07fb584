package network.mycelium.identity.provider;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.charters.CharterSigning;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.CertificateTerms;
import network.mycelium.identity.provider.membership.Certificates;
import network.mycelium.identity.provider.membership.KeyRotation;
import network.mycelium.identity.provider.sealed.ContentKeys;
import network.mycelium.libp2p.NodeKeys;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// Changes the certificates and keys of members, and records each change in the audit log. Thread-safe.
final class MemberAdministration {
    private final NetworkDocuments documents;
    private final Certificates certificates;
    private final KeyRotation rotation;
    private final CharterSigning signing;
    private final ContentKeys contentKeys;
    private final AuditLog audit;
    private final PeerId self;
    private final InstantSource clock;

    MemberAdministration(
            NetworkDocuments documents,
            Certificates certificates,
            KeyRotation rotation,
            CharterSigning signing,
            ContentKeys contentKeys,
            AuditLog audit,
            PeerId self,
            InstantSource clock) {
        this.documents = documents;
        this.certificates = certificates;
        this.rotation = rotation;
        this.signing = signing;
        this.contentKeys = contentKeys;
        this.audit = audit;
        this.self = self;
        this.clock = clock;
    }

    /// Gives the founder the name and role that directives select it by. Its authority comes from the charter.
    void certifyFounder(String name) throws IdentityException {
        certificates.admit(self, name, new CertificateTerms(Access.STANDARD, List.of("sclerotium"), Map.of()));
    }

    void revoke(PeerId peer) throws IdentityException {
        if (isOperator(peer)) {
            throw new IdentityException(
                    Kind.DENIED, "%s is an operator. Remove it with `network charter remove`.".formatted(peer));
        }
        certificates.revoke(peer);
        audit.append(clock.instant(), "revoke", peer.toString());
    }

    Statement recover(PeerId lost, PeerId next) throws IdentityException {
        if (isOperator(lost)) {
            throw new IdentityException(
                    Kind.DENIED, "%s is an operator. Replace its key with `network charter replace`.".formatted(lost));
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
            return isOperator(self) ? signing.ownKey(signer, codes) : List.of();
        });
        audit.append(clock.instant(), "rotate", "%s is %s now".formatted(self, next));
        return next;
    }

    private void sealFor(PeerId next) throws IdentityException {
        try {
            contentKeys.sealFor(next);
        } catch (IOException e) {
            throw new IdentityException(
                    Kind.STORAGE, "The content keys cannot be stored for this node's next key: " + e.getMessage(), e);
        }
    }

    private boolean isOperator(PeerId peer) {
        return documents.read(holding -> holding.isOperator(Key.of(peer)));
    }
}
