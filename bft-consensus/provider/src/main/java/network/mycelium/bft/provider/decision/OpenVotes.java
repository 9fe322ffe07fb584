package network.mycelium.bft.provider.decision;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Ledger.Open;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// What is voted on, at one moment: the ledger joined with the network's proposals.
///
/// A statement names the charter under which it was made, and validators sign only under the present one. So after a
/// change of the charter each open statement gets a *successor*: the same content under the new charter. The original
/// stays in the ledger until that is decided, which preserves who proposed it.
public final class OpenVotes {
    private static final Logger LOG = System.getLogger(OpenVotes.class.getName());

    private final Ledger ledger;
    private final List<Open> open;
    private final Map<Hash, Document<StatementDocument>> waiting = new HashMap<>();
    private final Map<Hash, List<Key>> signers = new HashMap<>();
    private final Map<Hash, Document<StatementDocument>> successors = new HashMap<>();

    public OpenVotes(Ledger ledger, Quorum quorum) {
        this.ledger = ledger;
        this.open = ledger.open();
        for (Quorum.Waiting one : quorum.waiting()) {
            Document<StatementDocument> statement = Document.statement(one.document());
            waiting.put(statement.hash(), statement);
            signers.put(statement.hash(), one.signers().stream().map(Key::of).toList());
        }
        Stream.concat(waiting.values().stream(), open.stream().map(Open::statement))
                .distinct()
                .forEach(statement -> reissue(statement, quorum));
    }

    private void reissue(Document<StatementDocument> statement, Quorum quorum) {
        try {
            quorum.reissued(statement.bytes())
                    .ifPresent(bytes -> successors.put(statement.hash(), Document.statement(bytes)));
        } catch (IdentityException e) {
            LOG.log(Level.DEBUG, "an open statement is invalid here, and will be refused: {0}", e.getMessage());
        }
    }

    public Ledger ledger() {
        return ledger;
    }

    /// Including originals that have a successor.
    List<Open> all() {
        return open;
    }

    /// What people vote on: an original is left out once its successor is open.
    public List<Open> ballots() {
        return open.stream()
                .filter(one ->
                        current(one.statement().hash()).equals(one.statement().hash()))
                .toList();
    }

    /// The network's proposals that lack the validators' signatures.
    public List<Document<StatementDocument>> waiting() {
        return List.copyOf(waiting.values());
    }

    List<Key> signers(Hash document) {
        return signers.getOrDefault(document, List.of());
    }

    Optional<Document<StatementDocument>> successor(Hash document) {
        return Optional.ofNullable(successors.get(document));
    }

    /// The statement whose vote decides about this one: its successor if the ledger knows it, else itself.
    public Hash current(Hash document) {
        return successor(document)
                .map(Document::hash)
                .filter(next -> ledger.isRefused(next) || isOpen(next))
                .orElse(document);
    }

    private boolean isOpen(Hash document) {
        return open.stream().anyMatch(one -> one.statement().hash().equals(document));
    }

    /// The statements of which this one is the successor.
    List<Hash> originals(Hash document) {
        return successors.entrySet().stream()
                .filter(entry -> entry.getValue().hash().equals(document))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Who signed or submitted it, or its original. A validator that only relayed it is no proposer.
    public List<Key> proposers(Open one) {
        Set<Key> all = new LinkedHashSet<>(signers(one.statement().hash()));
        if (!one.relayed()) {
            all.add(one.author());
        }
        for (Hash original : originals(one.statement().hash())) {
            all.addAll(signers(original));
            ledger.open(original)
                    .filter(old -> !old.relayed())
                    .map(Open::author)
                    .ifPresent(all::add);
        }
        return List.copyOf(all);
    }
}
