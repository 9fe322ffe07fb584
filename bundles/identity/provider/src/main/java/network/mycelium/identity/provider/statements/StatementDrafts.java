package network.mycelium.identity.provider.statements;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Statement;
import network.mycelium.identity.core.member.Member;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.provider.documents.NetworkDocuments;

/// Builds the unsigned statements of this node. Thread-safe.
record StatementDrafts(NetworkDocuments documents, SigningPolicy policy, InstantSource clock) {
    /// A statement with a longer lifetime never expires.
    static final Duration FOREVER = Duration.ofDays(50 * 365);

    /// A statement, and the reasons why this node may not sign it.
    record Draft(Document<Statement> document, List<String> objections) {}

    /// Drafts and checks under one lock, because another statement may arrive at any time.
    Draft draft(
            Register register,
            byte[] body,
            Duration life,
            Predicate<Optional<network.mycelium.identity.Statement>> condition)
            throws IdentityException {
        Instant now = clock.instant();
        try {
            Draft draft = policy.checked(checks -> {
                if (!condition.test(documents.find(register))) {
                    return null;
                }
                long sequence = checks.sequence(register, generation(register, body));
                Document<Statement> document = documents.read(holding -> Document.statement(Statement.of(
                                holding.network(),
                                register,
                                holding.charter().version(),
                                holding.tip().hash(),
                                sequence,
                                now.toEpochMilli(),
                                expires(now, life),
                                body)
                        .toBytes()));
                return new Draft(document, checks.statement(document));
            });
            if (draft == null) {
                throw new IdentityException(
                        Kind.CHANGED, "The %s was changed meanwhile. Read it again and retry.".formatted(register));
            }
            return draft;
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, "Invalid statement: %s.".formatted(e.getMessage()), e);
        }
    }

    private static long expires(Instant now, Duration life) {
        return life.compareTo(FOREVER) > 0 ? 0 : now.plus(life).toEpochMilli();
    }

    private static int generation(Register register, byte[] body) {
        return switch (register.kind()) {
            case Member.KIND -> Member.parse(register.key(), body).generation();
            case Renewal.KIND -> Renewal.parse(body).generation();
            default -> 0;
        };
    }
}
