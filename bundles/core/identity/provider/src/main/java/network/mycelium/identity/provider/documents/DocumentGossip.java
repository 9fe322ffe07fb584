package network.mycelium.identity.provider.documents;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.store.Outcome;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Topic;

/// Connects the documents to the network's gossip topic, and validates the messages that arrive there. Thread-safe.
public final class DocumentGossip {
    private static final Logger LOG = System.getLogger(DocumentGossip.class.getName());

    private final NetworkDocuments documents;
    private final Consumer<PeerId> behind;
    private final Consumer<PeerId> forger;

    /// @param behind called with a peer that has charters or lists that this node lacks
    /// @param forger called with a peer that sent too many invalid signatures
    public DocumentGossip(NetworkDocuments documents, Consumer<PeerId> behind, Consumer<PeerId> forger) {
        this.documents = documents;
        this.behind = behind;
        this.forger = forger;
    }

    public void start(Topic topic) {
        documents.onForgery(forger);
        topic.validate(this::verdict);
        documents.publishOn(topic);
    }

    /// Charges bad signatures to the author, because the forwarding peer may have found enough valid ones.
    private Topic.Verdict verdict(Topic.Message message) {
        PeerId peer = message.via().orElse(message.from());
        Outcome outcome = documents.take(message.data(), author(message.from()));
        return switch (outcome) {
            case Outcome.Kept kept -> {
                if (kept.charters() && !documents.read(Holding::missingLists).isEmpty()) {
                    behind.accept(peer);
                }
                yield Topic.Verdict.ACCEPT;
            }
            case Outcome.Refused refused -> {
                LOG.log(Level.DEBUG, "a document by {0} is refused: {1}", message.from(), refused.why());
                yield Topic.Verdict.REJECT;
            }
            case Outcome.Disconnect _ -> {
                forger.accept(message.from());
                yield Topic.Verdict.IGNORE;
            }
            case Outcome.NeedsCharter _, Outcome.NeedsList _, Outcome.NeedsPinned _ -> {
                behind.accept(peer);
                // This node is behind, so no peer is penalised.
                yield Topic.Verdict.IGNORE;
            }
            case Outcome.Nothing _, Outcome.Wait _ -> Topic.Verdict.IGNORE;
        };
    }

    private Sender author(PeerId from) {
        return documents.view(view -> view.isMember(from))
                ? Sender.member(from.toString())
                : Sender.stranger(from.toString());
    }
}
