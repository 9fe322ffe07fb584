package network.mycelium.identity.provider.statements;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Operator;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.store.Compactor;
import network.mycelium.identity.core.store.Compactor.Draft;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.SigningInput;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.OwnDocuments;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.libp2p.PeerId;

/// Signs the compactions that a [Compactor] finds due, so that removed objects use no quota. The caller holds the lock
/// under which this node signs statements.
public final class StatementCompaction {
    private static final Logger LOG = System.getLogger(StatementCompaction.class.getName());
    /// Looking for removed objects reads the whole store, so it is done once in so many changes.
    private static final int LOOK_EVERY = 64;

    /// What this node knows of the other members.
    public interface Peers {
        /// Names of the members that are not known to understand compactions.
        List<String> unconfirmed();

        /// Includes this node.
        List<PeerId> alive();
    }

    /// What became of one kind.
    ///
    /// @param needed signatures that its compaction takes
    /// @param reachable signers that are alive
    public record Result(String kind, int removed, int needed, int reachable) {}

    private final NetworkDocuments documents;
    private final OwnDocuments own;
    private final NodeSigner signer;
    private final InstantSource clock;
    private final Peers peers;
    private long published;
    private long changes;

    StatementCompaction(
            NetworkDocuments documents, OwnDocuments own, NodeSigner signer, InstantSource clock, Peers peers) {
        this.documents = documents;
        this.own = own;
        this.signer = signer;
        this.clock = clock;
        this.peers = peers;
    }

    private <T> T ask(Function<Compactor, T> question) {
        return documents.compactor(signer.key(), question);
    }

    private boolean isUnderstood() {
        return ask(Compactor::isInUse) || peers.unconfirmed().isEmpty();
    }

    /// Frees quota before this node drafts a statement. Only its own statements trigger an operator's own compaction,
    /// so another operator's stolen key cannot make it forget what that key has overwritten.
    void makeRoom(Register register, int bytes) throws IdentityException {
        boolean full = documents
                .store(store -> store.shortage(signer.key(), register, bytes))
                .isPresent();
        if (full || published++ % LOOK_EVERY == 0) {
            List<Draft> due = ask(compactor -> compactor.due(full));
            if (!due.isEmpty() && isUnderstood()) {
                signAll(due);
            }
        }
    }

    /// Co-signs and proposes the compactions that take several signatures.
    void changed() throws IdentityException {
        for (Document<StatementDocument> proposal : ask(Compactor::signable)) {
            sign(proposal);
        }
        if (changes++ % LOOK_EVERY == 0) {
            List<Draft> due = ask(compactor -> compactor.due(false)).stream()
                    .filter(draft -> draft.needed() > 1)
                    .toList();
            if (!due.isEmpty() && isUnderstood()) {
                signAll(due);
            }
        }
    }

    /// @param force whether members of unknown or older versions are disregarded
    List<Result> compact(boolean force) throws IdentityException {
        if (!force && !isUnderstood()) {
            throw outdated("Nothing is compacted");
        }
        if (force) {
            mark();
        }
        return signAll(ask(compactor -> compactor.due(true)));
    }

    /// Refuses a signature that would be void, or that would make nodes of format 2 judge differently.
    void check(Document<StatementDocument> document) throws IdentityException {
        Register register = document.content().register();
        if (register.kind().equals(Compaction.KIND)) {
            throw new IdentityException(
                    Kind.INVALID, "Nodes sign compactions by themselves; `network compact` starts one.");
        }
        if (ask(compactor -> compactor.voids(document))) {
            throw new IdentityException(
                    Kind.STATE,
                    "A compaction has overtaken %s: run the command that proposed it again.".formatted(register));
        }
        if (documents.store(store -> store.exceedsFormerLimit(signer.key(), register))) {
            if (!isUnderstood()) {
                throw outdated("Quota reached for " + register);
            }
            mark();
        }
    }

    private IdentityException outdated(String what) {
        return new IdentityException(
                Kind.STATE,
                ("%s: these members run an older version with a smaller quota, or have not been reachable: %s."
                                + " Upgrade and start them, or remove them with `network revoke`."
                                + " `network compact --force` continues without them.")
                        .formatted(what, String.join(", ", peers.unconfirmed())));
    }

    /// Records in the network that all members were upgraded, so that one that is down later blocks nothing.
    private void mark() throws IdentityException {
        if (!ask(Compactor::isInUse) && documents.read(holding -> holding.isOperator(signer.key()))) {
            sign(ask(Compactor::marker));
        }
    }

    /// A proposal that cannot be completed would only displace other proposals.
    private List<Result> signAll(List<Draft> drafts) throws IdentityException {
        List<Result> results = new ArrayList<>();
        for (Draft draft : drafts) {
            var result = new Result(draft.kind(), draft.removed(), draft.needed(), reachable(draft.kind()));
            if (result.reachable() >= result.needed()) {
                sign(draft.document());
                LOG.log(Level.INFO, "compacting {0} removed objects of kind {1}", draft.removed(), draft.kind());
            }
            results.add(result);
        }
        return results;
    }

    private int reachable(String kind) {
        Charter charter = documents.read(Holding::charter);
        List<Key> signers = charter.rule(kind).quorum()
                ? charter.validators()
                : charter.operators().stream().map(Operator::key).toList();
        return (int)
                peers.alive().stream().map(Key::of).filter(signers::contains).count();
    }

    private void sign(Document<StatementDocument> document) throws IdentityException {
        byte[] item = new Item.OfStatement(
                        Signed.of(document.bytes(), List.of(signer.sign(SigningInput.STATEMENT, document.hash()))))
                .toBytes();
        try {
            synchronized (own) {
                own.add(item, clock.millis());
            }
        } catch (IOException e) {
            throw new IdentityException(Kind.STORAGE, "A compaction cannot be stored: " + e.getMessage(), e);
        }
        documents.say(item);
    }
}
