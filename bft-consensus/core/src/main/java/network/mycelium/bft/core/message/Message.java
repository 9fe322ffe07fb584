package network.mycelium.bft.core.message;

import java.util.List;
import java.util.Optional;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Vote;

/// What validators say to each other.
///
/// | message | from | to | answer |
/// |---|---|---|---|
/// | [Propose] | a view's leader | all | [Cast], to all |
/// | [Certified] | who made or got a certificate that ends a view | all | |
/// | [Standing] | who gets no further | all | [Certified] by those who are further |
/// | [Fetch] | who misses certificates or blocks of views | the leader first, then others | [Certified] |
/// | [CatchUp] | who misses final blocks | who is ahead | [Decided] or [SnapshotPart] |
public sealed interface Message {
    /// @param vote the leader's own, to notarise the block
    record Propose(Block block, Vote vote) implements Message {}

    record Cast(Vote vote) implements Message {}

    /// @param block what the certificate is about, for those who asked for it
    record Certified(Certificate certificate, Optional<Block> block) implements Message {}

    /// @param view in which the sender is
    /// @param decided the view of its last final block
    /// @param abstains whether it is a validator that lost its journal; for status alone
    /// @param reminder the receiver's own latest vote, by which it can tell that its disk was rolled back. With it,
    ///     `view` and `decided` repeat what the receiver reported
    record Standing(long view, long decided, boolean abstains, Optional<Vote> reminder) implements Message {
        public Standing(long view, long decided) {
            this(view, decided, false);
        }

        public Standing(long view, long decided, boolean abstains) {
            this(view, decided, abstains, Optional.empty());
        }
    }

    /// Asks for all that there is of views from the first to the last; no more than [#MAX_VIEWS] are answered.
    record Fetch(long first, long last) implements Message {
        public static final int MAX_VIEWS = 64;
    }

    /// @param height of the sender's last final block
    /// @param snapshot height of the snapshot that it has in part, or 0
    /// @param offset how much of it
    record CatchUp(long height, long snapshot, int offset) implements Message {}

    /// @param blocks one after the other; the certificate is for the last
    record Decided(List<Block> blocks, Certificate finalization) implements Message {
        public Decided {
            blocks = List.copyOf(blocks);
        }
    }

    /// A part of the state after a final block.
    ///
    /// @param size of all of it
    record SnapshotPart(Block block, Certificate finalization, int size, int offset, byte[] data) implements Message {}
}
