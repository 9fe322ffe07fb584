package network.mycelium.bft.core.ledger;

import java.util.HexFormat;
import java.util.Optional;
import network.mycelium.bft.core.ledger.Operation.End;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Hash;

/// Which charter each validator sees that names others.
final class Endings {
    private static final String PREFIX = "end/";

    private Endings() {}

    static Outcome vote(Draft draft, int place, End word) {
        for (Tree.Entry other : draft.tree.under(PREFIX)) {
            draft.tree = draft.tree.with(other.key(), Draft.with(other.value(), place, false));
        }
        String key = PREFIX + word.charter();
        byte[] voters = Draft.with(draft.tree.get(key).orElse(new byte[0]), place, true);
        draft.tree = draft.tree.with(key, voters);
        draft.ended = draft.isQuorum(voters);
        return new Outcome(Code.DONE, 0);
    }

    /// The charter with which the epoch ended; empty until then.
    static Optional<Hash> successor(Validators validators, Tree tree) {
        return tree.under(PREFIX).stream()
                .filter(end -> Draft.count(end.value()) >= validators.quorum())
                .map(end -> Hash.of(HexFormat.of().parseHex(end.key().substring(PREFIX.length()))))
                .findFirst();
    }

    /// Which charter a validator named last.
    static boolean isNamed(Tree tree, int place, Hash charter) {
        return tree.get(PREFIX + charter)
                .filter(voters -> Draft.has(voters, place))
                .isPresent();
    }

    static Tree carried(Tree tree) {
        Tree next = tree;
        for (Tree.Entry one : tree.under(PREFIX)) {
            next = next.without(one.key());
        }
        return next;
    }
}
