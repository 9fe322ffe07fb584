package network.mycelium.identity.provider.statements;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.signer.SignerChecks;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.SignerFile;
import network.mycelium.identity.provider.keys.NodeSigner;

/// Decides what this node may sign under the current charter. Thread-safe.
public final class SigningPolicy {
    private final NetworkDocuments documents;
    private final NodeSigner signer;
    private final SignerFile memory;
    private final InstantSource clock;

    public SigningPolicy(NetworkDocuments documents, NodeSigner signer, SignerFile memory, InstantSource clock) {
        this.documents = documents;
        this.signer = signer;
        this.memory = memory;
        this.clock = clock;
    }

    /// Whether this node is the only operator and the only member.
    public boolean isAlone() {
        return documents.read(this::isAlone);
    }

    private boolean isAlone(Holding holding) {
        return holding.operators().stream().allMatch(o -> o.key().equals(signer.key()))
                && holding.members().stream()
                        .allMatch(m -> m.key().filter(signer.key()::equals).isPresent());
    }

    boolean isValidator() {
        return documents.read(this::isValidator);
    }

    /// Why this node would not sign a statement; empty if it would.
    List<String> objections(Document<StatementDocument> document) {
        return checked(checks -> checks.statement(document));
    }

    boolean needsQuorum(String kind) {
        return documents.read(holding -> holding.charter().rule(kind).quorum());
    }

    private boolean isValidator(Holding holding) {
        return holding.charter().validators().contains(signer.key());
    }

    static IdentityException refused(Register register, List<String> why) {
        return new IdentityException(
                Kind.STATE, "This node does not sign %s: %s.".formatted(register, String.join("; ", why)));
    }

    /// Runs the checks of an honest signer on one consistent state of the store.
    public <T> T checked(Function<SignerChecks, T> question) {
        return documents.store(store -> {
            synchronized (memory) {
                return question.apply(new SignerChecks(store, memory.memory(), signer.key()));
            }
        });
    }

    boolean maySign(String kind) {
        return documents.read(holding ->
                holding.isOperator(signer.key()) || holding.charter().rule(kind).quorum() && isValidator(holding));
    }

    void checkMaySign(String kind) throws IdentityException {
        if (!maySign(kind)) {
            throw new IdentityException(
                    Kind.DENIED,
                    ("This node may not sign statements of the network %s: it is not an operator (`network"
                                    + " charter`).")
                            .formatted(networkName()));
        }
    }

    void checkOnce(StatementDocument statement) throws IdentityException {
        boolean once = documents.read(
                holding -> holding.charter().rule(statement.kind()).once());
        if (once && (statement.expires() == 0 || statement.expires() > clock.millis() + Limits.ONCE_LIFETIME)) {
            throw new IdentityException(
                    Kind.INVALID,
                    "The one-time statement %s must expire within 30 days.".formatted(statement.register()));
        }
    }

    String networkName() {
        return documents.genesis().content().name();
    }
}
