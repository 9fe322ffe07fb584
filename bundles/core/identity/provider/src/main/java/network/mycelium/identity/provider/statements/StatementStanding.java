package network.mycelium.identity.provider.statements;

import java.util.Optional;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Holding;

/// A snapshot of the state of one statement.
///
/// @param held empty if it is neither in effect nor waiting for signatures
/// @param holds whether it is in effect
/// @param outranked whether another statement of its register, which is not older, is in effect
/// @param needed how many signatures its kind requires
record StatementStanding(Optional<Held> held, boolean holds, boolean outranked, int needed) {
    static StatementStanding of(Holding holding, Document<StatementDocument> document) {
        StatementDocument statement = document.content();
        boolean holds = isInEffect(holding, document);
        return new StatementStanding(
                find(holding, document),
                holds,
                !holds
                        && holding.holds(statement.register())
                                .filter(other -> other.statement().sequence() >= statement.sequence())
                                .isPresent(),
                holding.charter().needed(statement.kind()));
    }

    private static boolean isInEffect(Holding holding, Document<StatementDocument> document) {
        return holding.holds(document.content().register())
                .filter(held -> held.document().equals(document))
                .isPresent();
    }

    static Optional<Held> find(Holding holding, Document<StatementDocument> document) {
        return holding.holds(document.content().register())
                .filter(held -> held.document().equals(document))
                .or(() -> holding.proposals().stream()
                        .filter(held -> held.document().equals(document))
                        .findFirst());
    }
}
