package network.mycelium.identity.provider.statements;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.documents.NetworkDocuments;

/// Builds the unsigned statements of this node. Thread-safe.
record StatementDrafts(NetworkDocuments documents, SigningPolicy policy, InstantSource clock) {
    /// A statement with a longer lifetime never expires.
    static final Duration FOREVER = Duration.ofDays(50 * 365);

    /// A statement, and the reasons why this node may not sign it.
    record Draft(Document<StatementDocument> document, List<String> objections) {}

    /// Drafts and checks under one lock, because another statement may arrive at any time.
    Draft draft(Register register, byte[] body, Duration life, Predicate<Optional<Statement>> condition)
            throws IdentityException {
        Instant now = clock.instant();
        try {
            Draft draft = policy.checked(checks -> {
                if (!condition.test(documents.find(register))) {
                    return null;
                }
                long sequence = checks.sequence(register, generation(register, body));
                Document<StatementDocument> document =
                        documents.read(holding -> Document.statement(StatementDocument.of(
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

    /// A further proposal would displace one of the signer's, unnoticed. Those that nobody approved for an hour may go,
    /// because no command withdraws a proposal.
    void requireRoom(StatementDocument next, Key signer) throws IdentityException {
        long since = clock.millis() - Duration.ofHours(1).toMillis();
        long waiting = documents.read(holding -> holding.charter().needed(next.kind()) < 2
                ? 0L
                : holding.proposals().stream()
                        .filter(held -> held.operators().contains(signer))
                        .map(Held::statement)
                        .filter(one -> one.said() > since && !one.register().equals(next.register()))
                        .filter(one -> holding.holds(one.register())
                                .filter(held -> held.statement().charter() >= one.charter()
                                        && held.statement().sequence() >= one.sequence())
                                .isEmpty())
                        .count());
        if (waiting >= Limits.PROPOSALS) {
            throw new IdentityException(
                    Kind.STATE,
                    ("The %s is not proposed: %d proposals of this node wait for signatures. Have another operator"
                                    + " approve them (`network proposals`), and repeat the command.")
                            .formatted(next.register(), waiting));
        }
    }

    private static long expires(Instant now, Duration life) {
        return life.compareTo(FOREVER) > 0 ? 0 : now.plus(life).toEpochMilli();
    }

    private static int generation(Register register, byte[] body) {
        return switch (register.kind()) {
            case MemberBody.KIND -> MemberBody.parse(register.key(), body).generation();
            case Renewal.KIND -> Renewal.parse(body).generation();
            default -> 0;
        };
    }
}
