package network.mycelium.identity.provider.statements;

import java.util.List;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.OwnDocuments;

/// Offers the documents that this node has signed again: at the start, and after a charter was undone. Thread-safe.
public final class OwnDocumentReplay {
    private final NetworkDocuments documents;
    private final OwnDocuments own;
    /// The last charter that was seen in effect. Guarded by this.
    private Hash tip;

    public OwnDocumentReplay(NetworkDocuments documents, OwnDocuments own) {
        this.documents = documents;
        this.own = own;
        this.tip = documents.tip().charter();
    }

    public void start() {
        // Repairs a damaged archive. The second pass takes the documents that need a later charter.
        for (int i = 0; i < 2; i++) {
            own.items().forEach(item -> documents.take(item, Sender.DISK));
        }
        documents.announcements().watch(this::offerAgain);
    }

    /// Other nodes have dropped what the statements of an undone charter outranked, which may be a revocation.
    private synchronized void offerAgain() {
        List<Hash> path = documents.path();
        boolean undone = !path.contains(tip);
        tip = path.getLast();
        if (undone) {
            List<byte[]> items;
            synchronized (own) {
                items = own.items();
            }
            items.forEach(documents::say);
        }
    }
}
