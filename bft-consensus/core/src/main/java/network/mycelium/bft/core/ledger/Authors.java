package network.mycelium.bft.core.ledger;

import java.util.Comparator;
import java.util.Optional;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The last request of each author, so that each counts once, and what became of it. Of members that are no
/// validators the last [#MAX] are remembered: what an older one said again would find nothing to do.
final class Authors {
    static final int MAX = 4_096;
    private static final String PREFIX = "author/";

    /// @param serial of the request among all
    record Last(long number, Outcome outcome, long serial) {}

    private Authors() {}

    static Optional<Last> last(Tree tree, Key author) {
        return tree.get(PREFIX + author.point()).map(Authors::read);
    }

    private static Last read(byte[] value) {
        long number = 0;
        int code = 0;
        long result = 0;
        long serial = 0;
        var in = new ProtoReader(value);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> number = in.varint();
                case 2 -> code = Fields.number(in);
                case 3 -> result = in.varint();
                case 4 -> serial = in.varint();
                default -> {}
            }
        }
        return new Last(number, new Outcome(Code.values()[code], result), serial);
    }

    static void answer(Draft draft, Request request, Outcome outcome) {
        String key = PREFIX + request.author().point();
        if (draft.tree.get(key).isEmpty() && ++draft.authors > MAX) {
            forgetOldest(draft);
        }
        var out = new ProtoWriter().varint(1, request.number());
        Fields.put(out, 2, outcome.code().ordinal());
        Fields.put(out, 3, outcome.number());
        Fields.put(out, 4, ++draft.serial);
        draft.tree = draft.tree.with(key, out.toBytes());
        draft.events.add(new Event.Answered(request.author(), request.number(), outcome));
    }

    private static void forgetOldest(Draft draft) {
        draft.tree.under(PREFIX).stream()
                .filter(entry -> draft.validators.keys().stream()
                        .noneMatch(key -> entry.key().equals(PREFIX + key.point())))
                .min(Comparator.comparingLong(entry -> read(entry.value()).serial()))
                .ifPresent(oldest -> {
                    draft.tree = draft.tree.without(oldest.key());
                    draft.authors--;
                });
    }
}
