package network.mycelium.identity.core.store;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Compaction.Scope;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Key;

/// The compactions that are in effect, and the signatures that they void.
final class Compactions {
    private record Applied(int charter, Compaction body) {}

    /// @param signer empty for a compaction that applies to all signers
    private record Target(Optional<Key> signer, String kind) {}

    private final Authority authority;
    private final Map<Target, Applied> applied = new HashMap<>();

    Compactions(Authority authority) {
        this.authority = authority;
    }

    /// @param holder the statement that is in effect for the scope now
    void set(Scope scope, Optional<StatementDocument> holder) {
        Optional<Key> signer = scope.signer().flatMap(authority::operator);
        if (scope.kind().equals(Compaction.KIND) || scope.signer().isPresent() && signer.isEmpty()) {
            return;
        }
        var target = new Target(signer, scope.kind());
        applied.remove(target);
        holder.ifPresent(statement -> Compaction.of(statement)
                .ifPresent(body -> applied.put(target, new Applied(statement.charter(), body))));
    }

    /// Whether a signature of a statement counts no more. A statement that a root lists is never compacted.
    boolean voids(Key signer, Document<StatementDocument> document) {
        if (applied.isEmpty() || !authority.roots(document.hash()).isEmpty()) {
            return false;
        }
        String kind = document.content().kind();
        return shared(kind)
                        .filter(one -> one.body.covers(one.charter, document))
                        .isPresent()
                || own(signer, kind)
                        .filter(one -> one.body.covers(one.charter, document))
                        .isPresent();
    }

    /// The sequence that a signer's new statements of a kind must exceed under the present charter.
    long floor(Key signer, String kind) {
        return Math.max(through(shared(kind)), through(own(signer, kind)));
    }

    private long through(Optional<Applied> compaction) {
        return compaction
                .filter(one -> one.charter == authority.charter().version())
                .map(one -> one.body.through())
                .orElse(0L);
    }

    private Optional<Applied> shared(String kind) {
        return Optional.ofNullable(applied.get(new Target(Optional.empty(), kind)));
    }

    /// Where a kind takes several signatures, one signer must not be able to end a statement by withdrawing its own.
    private Optional<Applied> own(Key signer, String kind) {
        return authority.rule(kind).operators() == 1
                ? Optional.ofNullable(applied.get(new Target(Optional.of(signer), kind)))
                : Optional.empty();
    }
}
