package network.mycelium.bft.core.ledger;

import java.util.Optional;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// What a payload brought about, for those who follow the ledger.
public sealed interface Event {
    record Answered(Key author, long number, Outcome outcome) implements Event {}

    /// Validators are to vote.
    record Opened(Key author, Document<StatementDocument> statement) implements Event {}

    /// Validators are to sign it.
    record Accepted(Document<StatementDocument> statement) implements Event {}

    /// So many said no, or another one about the same was accepted.
    ///
    /// @param open with its last votes
    /// @param winner the one that was accepted; empty if this one was refused
    record Closed(Ledger.Open open, Optional<Document<StatementDocument>> winner) implements Event {
        public Hash document() {
            return open.statement().hash();
        }
    }

    /// Somebody has a fence, or has renewed it: a term begins.
    ///
    /// @param holder null if nobody has it, for nothing is granted yet
    /// @param since identifies this heartbeat in an [Operation.Lapse]
    record Held(String fence, Key holder, long since) implements Event {}

    record Freed(String fence) implements Event {}
}
