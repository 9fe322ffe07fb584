package network.mycelium.bft.provider.epoch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.message.JournalCodec;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.JournalRecord.Begun;
import network.mycelium.bft.core.message.JournalRecord.Saved;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Hash;

/// The end of an epoch, with which the next one begins: it proves itself to anybody who knows the validators.
///
/// @param epoch that ended
record Ending(Hash epoch, Snapshot last) {
    /// As records of a log, and as messages: the epoch first, then the snapshot in parts.
    List<byte[]> encode() {
        List<byte[]> parts = new ArrayList<>(JournalCodec.encode(new Begun(epoch, false)));
        parts.addAll(JournalCodec.encode(new Saved(last)));
        return parts;
    }

    /// Empty if a part is missing.
    ///
    /// @throws IllegalArgumentException if it is something else
    static Optional<Ending> decode(Iterable<byte[]> parts) {
        List<JournalRecord> records = new ArrayList<>();
        JournalCodec.decode(parts).forEach(records::add);
        if (records.size() < 2) {
            return Optional.empty();
        }
        if (records.get(0) instanceof Begun(Hash epoch, boolean _)
                && records.get(1) instanceof Saved(Snapshot last)
                && records.size() == 2) {
            return Optional.of(new Ending(epoch, last));
        }
        throw new IllegalArgumentException("the end of an epoch has an epoch and a snapshot, and nothing else");
    }

    /// The ledger with which the next validators begin.
    ///
    /// @param before who had the epoch that ended
    /// @param next the validators of the next epoch
    /// @throws IllegalArgumentException if the previous validators did not certify this, or named other
    ///     successors
    Ledger next(Validators before, Validators next, Signatures signatures) {
        Certificate finalization =
                last.finalization().orElseThrow(() -> new IllegalArgumentException("it has no certificate"));
        boolean isFinal = finalization.kind() == Kind.FINALIZE
                && finalization.subject().block().equals(last.block().hash())
                && finalization.holds(before, signatures);
        if (!isFinal) {
            throw new IllegalArgumentException("its certificate is not signed by the previous validators");
        }
        Ledger ledger = Ledger.load(last.state(), before, signatures);
        if (!ledger.root().equals(last.block().root())) {
            throw new IllegalArgumentException("its state is not that of the last block");
        }
        if (!ledger.successor().equals(Optional.of(next.epoch()))) {
            throw new IllegalArgumentException("the previous validators named different successors");
        }
        return ledger.next(next);
    }
}
