package network.mycelium.identity.core.state;

import java.util.Set;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.document.Tombstones;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// A statement that is kept, with what supports it under the charter that holds.
///
/// @param operators signers that are operators now, without a break since the charter that it names
/// @param validators signers that are validators now, without a break
/// @param roots roots of the charter whose lists name it
public record Held(Document<StatementDocument> document, Set<Key> operators, Set<Key> validators, Set<Hash> roots) {
    public StatementDocument statement() {
        return document.content();
    }

    /// Whether it is neither a tombstone nor a compaction, so that an operator would miss it.
    public boolean isObject() {
        return !Tombstones.isTombstone(statement()) && !statement().kind().equals(Compaction.KIND);
    }
}
