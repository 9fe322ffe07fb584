package network.mycelium.identity.provider.statements;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.view.MemberView;

/// What validators need of the documents that this node has. Thread-safe.
public final class QuorumDocuments implements Quorum {
    private final NetworkDocuments documents;
    private final StatementSigner signer;
    private final SigningPolicy policy;

    public QuorumDocuments(NetworkDocuments documents, StatementSigner signer, SigningPolicy policy) {
        this.documents = documents;
        this.signer = signer;
        this.policy = policy;
    }

    @Override
    public List<Epoch> epochs() {
        return documents.read(holding -> {
            List<Epoch> all = new ArrayList<>();
            boolean follows = false;
            for (Document<Charter> document : holding.path()) {
                Charter charter = document.content();
                if (!charter.validators().isEmpty() && charter.validatorsSince() == charter.version()) {
                    all.add(new Epoch(
                            document.hash().toString(),
                            charter.validators().stream().map(NodeSigner::peer).toList(),
                            follows));
                }
                follows = !charter.validators().isEmpty();
            }
            return all;
        });
    }

    @Override
    public Optional<Epoch> present() {
        boolean none = documents.read(holding -> holding.charter().validators().isEmpty());
        return none ? Optional.empty() : Optional.of(epochs().getLast());
    }

    @Override
    public List<Waiting> waiting() {
        return documents.read(holding -> holding.proposals().stream()
                .filter(held -> holding.charter().rule(held.statement().kind()).quorum())
                .map(held -> new Waiting(
                        held.document().bytes(), MemberView.statement(held).signers()))
                .toList());
    }

    @Override
    public byte[] draft(String kind, String key, byte[] body, Duration life) throws IdentityException {
        return signer.draft(new Register(kind, key), body, life).bytes();
    }

    @Override
    public Optional<byte[]> reissued(byte[] document) throws IdentityException {
        StatementDocument old = parse(document).content();
        long sequence = policy.checked(checks -> checks.sequence(old.register(), 0));
        return documents.read(holding -> {
            int present = holding.charter().version();
            boolean overtaken = holding.holds(old.register())
                    .map(Held::statement)
                    .filter(held -> held.charter() > old.charter()
                            || held.charter() == old.charter() && held.sequence() >= old.sequence())
                    .isPresent();
            if (old.charter() >= present
                    || overtaken
                    || !holding.charter().rule(old.kind()).quorum()) {
                return Optional.empty();
            }

            return Optional.of(StatementDocument.of(
                            old.network(),
                            old.register(),
                            present,
                            holding.tip().hash(),
                            sequence,
                            old.said(),
                            old.expires(),
                            old.body())
                    .toBytes());
        });
    }

    @Override
    public List<String> objections(byte[] document) throws IdentityException {
        return policy.objections(parse(document));
    }

    private static Document<StatementDocument> parse(byte[] document) throws IdentityException {
        try {
            return Document.statement(document);
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, "Invalid statement: %s.".formatted(e.getMessage()), e);
        }
    }

    @Override
    public Statement sign(byte[] document) throws IdentityException {
        return signer.signDecided(parse(document));
    }
}
