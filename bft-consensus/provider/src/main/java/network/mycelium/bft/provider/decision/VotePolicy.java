package network.mycelium.bft.provider.decision;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.bft.core.ledger.Ledger.Open;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.Exclusion;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// Says yes or no to statements in the name of this validator. Pure but for what it remembers; thread-safe.
///
/// 1. What this node's people said counts, whatever else there is.
/// 2. An exclusion with the proof of a lie gets a yes.
/// 3. So does what an operator proposed, where the settings say that for its kind.
/// 4. All else waits for people.
public final class VotePolicy {
    private static final int MAX_WORDS = 1_000;

    /// Whom a judge asks about members.
    public interface Members {
        /// Whether it is an operator, and this validator relies on its word.
        ///
        /// @param peer its id
        boolean isOperator(String peer);

        /// The present key of a member.
        ///
        /// @param id its first peer id
        Optional<Key> key(String id);
    }

    private final Members members;
    private final Signatures signatures;
    private final boolean excludesLiars;
    private final Set<String> approved;
    /// The last word on each statement, the oldest first.
    private final Map<Hash, Boolean> words = new LinkedHashMap<>();

    /// @param excludesLiars whether the proof of a lie is enough
    /// @param approved kinds to which it says yes where an operator proposes something
    public VotePolicy(Members members, Signatures signatures, boolean excludesLiars, Collection<String> approved) {
        this.members = members;
        this.signatures = signatures;
        this.excludesLiars = excludesLiars;
        this.approved = Set.copyOf(approved);
    }

    /// Records the operator's vote. It is remembered, because the next set of validators votes again.
    public synchronized void hear(Hash document, boolean yes) {
        words.remove(document);
        words.put(document, yes);
        if (words.size() > MAX_WORDS) {
            words.remove(words.keySet().iterator().next());
        }
    }

    /// What this node's people said since it started.
    synchronized Optional<Boolean> heard(Hash document) {
        return Optional.ofNullable(words.get(document));
    }

    /// @param signers peer ids of those who signed the statement already
    /// @param epochs the validators that there were
    /// @return empty while people have to say
    Optional<Boolean> judge(Open open, Collection<String> signers, Collection<Validators> epochs) {
        Document<StatementDocument> statement = open.statement();
        Optional<Boolean> word = heard(statement.hash());
        if (word.isPresent()) {
            return word;
        }
        boolean yes = isProven(statement.content(), epochs)
                || approved.contains(statement.content().kind())
                        && (!open.relayed() && members.isOperator(open.author().peer())
                                || signers.stream().anyMatch(members::isOperator));
        return yes ? Optional.of(true) : Optional.empty();
    }

    private boolean isProven(StatementDocument statement, Collection<Validators> epochs) {
        if (!excludesLiars || !statement.kind().equals(MemberDecisions.EXCLUSION)) {
            return false;
        }
        try {
            Exclusion exclusion = Exclusion.parse(statement.body());
            if (exclusion.lifted() || exclusion.evidence().length == 0) {
                return false;
            }
            Equivocation lie = Equivocation.parse(exclusion.evidence());
            Optional<Key> accused = members.key(statement.register().key());
            return accused.isPresent()
                    && epochs.stream().anyMatch(validators -> lie.convicts(accused.get(), validators, signatures));
        } catch (IllegalArgumentException e) {
            // Nothing that a machine can check.
            return false;
        }
    }
}
