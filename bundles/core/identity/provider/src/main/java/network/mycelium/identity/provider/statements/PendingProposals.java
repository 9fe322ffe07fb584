package network.mycelium.identity.provider.statements;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.Statements.Proposal;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.view.MemberView;

/// The proposals that can still take effect, and what each waits for.
///
/// @param engine empty on a node that does not follow the validators, and so does not know what they refused
record PendingProposals(NetworkDocuments documents, Optional<QuorumEngine> engine) {
    List<Held> held() {
        return documents.read(holding -> List.copyOf(holding.proposals())).stream()
                .filter(held -> !isRefused(held.document()))
                .toList();
    }

    boolean isRefused(Document<StatementDocument> document) {
        return engine.filter(votes -> votes.isRefused(document.hash().toString()))
                .isPresent();
    }

    /// @param objections why this node would not sign a statement
    List<Proposal> describe(Key self, Function<Document<StatementDocument>, List<String>> objections) {
        Charter charter = documents.read(Holding::charter);
        return held().stream()
                .map(held -> describe(held, charter, self, objections.apply(held.document())))
                .toList();
    }

    private Proposal describe(Held held, Charter charter, Key self, List<String> objections) {
        String id = held.document().hash().toString();
        String kind = held.statement().kind();
        boolean signed = held.operators().contains(self) || held.validators().contains(self);
        Optional<String> progress = engine.flatMap(votes -> votes.progress(id));
        if (progress.isPresent()) {
            return new Proposal(id, MemberView.statement(held), progress.get(), true);
        }
        String state = charter.rule(kind).quorum()
                ? "%d of %d validators signed".formatted(held.validators().size(), charter.needed(kind))
                : "%d of %d operators signed".formatted(held.operators().size(), charter.needed(kind));
        return new Proposal(
                id,
                MemberView.statement(held),
                signed || objections.isEmpty() ? state : state + "; this node objects",
                !signed && objections.isEmpty());
    }
}
