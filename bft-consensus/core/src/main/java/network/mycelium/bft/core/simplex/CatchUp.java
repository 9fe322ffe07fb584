package network.mycelium.bft.core.simplex;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Section;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.Message.Decided;
import network.mycelium.bft.core.message.Message.SnapshotPart;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Kind;

/// Gets final blocks that this node slept through, and gives them to others: as blocks under one certificate,
/// or the state as a snapshot where the blocks are gone. Nobody is believed: the certificate names the block,
/// and the block the state.
final class CatchUp {
    /// Of a snapshot that is taken from others.
    private static final int MAX_SNAPSHOT = 1 << 30;
    /// Limits one validator's turn. Otherwise a Byzantine validator could send a snapshot slowly forever.
    private static final int MAX_PARTS = 4096;
    /// So many Δ after it asked in vain this node asks another one.
    private static final int TIMEOUT_DELTAS = 10;

    private final Replica replica;
    private final Snapshots snapshots;
    /// Who told of the last final block.
    private int teller;
    /// The validator that was asked last. Only its snapshot parts are accepted.
    private int source;
    /// From which height, and when.
    private long asked = -1;

    private long since;
    /// The first part of the snapshot that is on its way, or null.
    private SnapshotPart first;

    private ByteArrayOutputStream data = new ByteArrayOutputStream();
    private int parts;

    CatchUp(Replica replica, Snapshots snapshots) {
        this.replica = replica;
        this.snapshots = snapshots;
        this.teller = next(replica.self);
    }

    private int next(int validator) {
        int next = Math.floorMod(validator + 1, replica.validators.size());
        return next == replica.self ? (next + 1) % replica.validators.size() : next;
    }

    /// Who told of a final block has it.
    void told(int from) {
        teller = from;
    }

    /// Asks if this node is behind, and did not ask from here before, or for long.
    void check() {
        if (replica.goal == null) {
            asked = -1;
            forget();
        } else if (asked != replica.chain.tip().height()) {
            begin(teller);
        } else if (replica.now - since
                >= TIMEOUT_DELTAS * replica.config.delta().toMillis()) {
            begin(next(source));
        }
    }

    private void forget() {
        if (first != null) {
            first = null;
            data = new ByteArrayOutputStream();
        }
    }

    private void begin(int from) {
        if (from != source) {
            forget();
        }
        source = from;
        parts = 0;
        ask();
    }

    private void ask() {
        asked = replica.chain.tip().height();
        since = replica.now;
        long snapshot = first == null ? 0 : first.block().height();
        replica.send(source, new Message.CatchUp(asked, snapshot, data.size()));
    }

    void answer(int from, Message.CatchUp request) {
        int most = replica.config.messageBytes();
        if (request.height() >= replica.chain.tip().height()) {
            return;
        }
        // Only the rest of a snapshot that is at hand is less work than blocks.
        boolean isRest = request.snapshot() > request.height() && snapshots.isAt(request.snapshot());
        var section = replica.chain.after(request.height(), most);
        if (section.isPresent() && !isRest) {
            Section s = section.get();
            replica.send(from, new Decided(s.blocks(), s.finalization()));
            return;
        }
        Snapshot snapshot = snapshots.after(request.height());
        byte[] state = snapshot.state();
        int offset = request.snapshot() == snapshot.block().height() && request.offset() <= state.length
                ? request.offset()
                : 0;
        replica.send(
                from,
                new SnapshotPart(
                        snapshot.block(),
                        snapshot.finalization().orElseThrow(),
                        state.length,
                        offset,
                        Arrays.copyOfRange(state, offset, (int) Math.min(state.length, (long) offset + most))));
    }

    /// Takes final blocks. They are looked at only if they follow one another from here to what the certificate
    /// names.
    ///
    /// @return whether the certificate may be taken now
    boolean receive(Decided decided) {
        var last = replica.chain.tip();
        for (Block block : decided.blocks()) {
            if (!block.parent().equals(last.hash())) {
                return false;
            }
            last = block;
        }
        if (!isFinal(last, decided.finalization())) {
            return false;
        }
        decided.blocks().forEach(replica::accept);
        return true;
    }

    private boolean isFinal(Block block, Certificate finalization) {
        return finalization.kind() == Kind.FINALIZE
                && finalization.subject().block().equals(block.hash())
                && finalization.holds(replica.validators, replica.signatures);
    }

    /// Takes a part of a snapshot, and with the last one the whole.
    ///
    /// @return whether this node has another state now
    boolean receive(int from, SnapshotPart next) {
        if (from != source
                || replica.goal == null
                || next.block().height() <= replica.chain.tip().height()) {
            return false;
        }
        if (next.offset() == 0
                && (first == null || !first.block().equals(next.block()))
                && next.size() <= MAX_SNAPSHOT
                && isFinal(next.block(), next.finalization())) {
            forget();
            first = next;
        }
        if (first == null
                || !first.block().equals(next.block())
                || next.offset() != data.size()
                || next.data().length > first.size() - data.size()
                || ++parts > MAX_PARTS) {
            return false;
        }
        data.writeBytes(next.data());
        if (data.size() < first.size()) {
            ask();
            return false;
        }
        return restore(first.block(), first.finalization(), data.toByteArray());
    }

    private boolean restore(Block block, Certificate finalization, byte[] state) {
        forget();
        try {
            State after = replica.application.load(state);
            replica.chain.restore(block, finalization, after);
            replica.rounds.prune();
            replica.closer = true;
            snapshots.restored(finalization, state);
            replica.journal.whenVotesSynced(() -> replica.output.restored(block, after));
            return true;
        } catch (IllegalArgumentException e) {
            // Not the state that the block names; another one is asked.
            replica.output.distrust(source, "it sent an invalid snapshot: " + e.getMessage());
            return false;
        }
    }
}
