package network.mycelium.bft.core.ledger;

import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// How each validator voted, over all epochs: the same numbers on every node, for who judges validators by them.
public final class Standings {
    private static final String PREFIX = "standing/";

    private static final int MOST = 1_000;
    private static final int FIRST = 500;
    private static final int AGREED = 10;
    private static final int AGAINST = -50;
    private static final int ABSENT = -20;

    /// @param score in thousandths, from 0 to 1000. It begins at 500, and moves by 10, -50 and -20 with each vote as
    /// the
    ///     quorum had it, each to the contrary, and each that did not come
    /// @param agreed votes as the quorum had it
    /// @param against votes to the contrary
    /// @param absent decisions that came about without a vote
    public record Standing(int score, long agreed, long against, long absent) {
        private Standing and(boolean with, boolean opposed) {
            int step = with ? AGREED : opposed ? AGAINST : ABSENT;
            return new Standing(
                    Math.clamp(score + step, 0, MOST),
                    agreed + (with ? 1 : 0),
                    against + (opposed ? 1 : 0),
                    absent + (with || opposed ? 0 : 1));
        }
    }

    private Standings() {}

    static Standing of(Tree tree, Key validator) {
        return tree.get(PREFIX + validator.point()).map(Standings::read).orElse(new Standing(FIRST, 0, 0, 0));
    }

    private static Standing read(byte[] value) {
        int score = 0;
        long agreed = 0;
        long against = 0;
        long absent = 0;
        var in = new ProtoReader(value);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> agreed = in.varint();
                case 2 -> against = in.varint();
                case 3 -> absent = in.varint();
                case 4 -> score = Fields.number(in);
                default -> {}
            }
        }
        return new Standing(score, agreed, against, absent);
    }

    /// A decision came about.
    ///
    /// @param with who voted for it, as a set of places
    static void count(Draft draft, byte[] with, byte[] against) {
        for (int place = 0; place < draft.validators.size(); place++) {
            Key validator = draft.validators.keys().get(place);
            Standing now = of(draft.tree, validator).and(Draft.has(with, place), Draft.has(against, place));
            var out = new ProtoWriter();
            Fields.put(out, 1, now.agreed());
            Fields.put(out, 2, now.against());
            Fields.put(out, 3, now.absent());
            Fields.put(out, 4, now.score());
            draft.tree = draft.tree.with(PREFIX + validator.point(), out.toBytes());
        }
    }
}
