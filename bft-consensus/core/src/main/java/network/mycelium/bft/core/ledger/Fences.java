package network.mycelium.bft.core.ledger;

import java.util.List;
import java.util.Optional;
import network.mycelium.bft.core.ledger.Event.Freed;
import network.mycelium.bft.core.ledger.Event.Held;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.ledger.Operation.Lapse;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Who has which fence. Time is measured by the validators, each by its own clock: they say when a term has passed.
final class Fences {
    static final int MAX = 1_024;
    /// The name of what nobody has while nothing is granted yet.
    static final String QUIET = "";

    private static final String PREFIX = "fence/";

    /// @param holder null while it is quiet
    /// @param since serial of the request that was the last sign of the holder
    /// @param lapsed who has seen no sign for a term since then, as a set of places
    record Fence(String name, Key holder, long number, long since, byte[] lapsed) {
        /// Called for each heartbeat.
        static Fence now(Draft draft, String name, Key holder, long number) {
            return new Fence(name, holder, number, draft.serial, new byte[0]);
        }

        private byte[] toBytes() {
            var out = new ProtoWriter();
            if (holder != null) {
                out.bytes(1, holder.message());
            }
            Fields.put(out, 2, number);
            Fields.put(out, 3, since);
            Fields.put(out, 4, lapsed);
            return out.toBytes();
        }

        private static Fence read(Tree.Entry entry) {
            Key holder = null;
            long number = 0;
            long since = 0;
            byte[] lapsed = {};
            var in = new ProtoReader(entry.value());
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> holder = Key.of(in.bytes());
                    case 2 -> number = in.varint();
                    case 3 -> since = in.varint();
                    case 4 -> lapsed = in.bytes();
                    default -> {}
                }
            }
            return new Fence(entry.key().substring(PREFIX.length()), holder, number, since, lapsed);
        }

        private boolean isOf(Key author, long expected) {
            return author.equals(holder) && number == expected;
        }
    }

    private Fences() {}

    static List<Fence> all(Tree tree) {
        return tree.under(PREFIX).stream().map(Fence::read).toList();
    }

    private static Optional<Fence> find(Tree tree, String name) {
        return tree.get(PREFIX + name).map(value -> Fence.read(new Tree.Entry(PREFIX + name, value)));
    }

    static Outcome acquire(Draft draft, Key author, Acquire wish) {
        if (wish.epoch() > draft.epoch) {
            // Leases of that epoch's authority, and our own of the previous epoch, must have expired.
            draft.epoch = wish.epoch();
            put(draft, Fence.now(draft, QUIET, null, ++draft.lastFence));
        }
        if (find(draft.tree, QUIET).isPresent()) {
            return Outcome.of(Code.QUIET);
        }
        if (find(draft.tree, wish.fence()).isPresent()) {
            return Outcome.of(Code.HELD);
        }
        if (draft.tree.under(PREFIX).size() >= MAX) {
            return Outcome.of(Code.FULL);
        }
        put(draft, Fence.now(draft, wish.fence(), author, ++draft.lastFence));
        return new Outcome(Code.DONE, draft.lastFence);
    }

    private static void put(Draft draft, Fence fence) {
        draft.tree = draft.tree.with(PREFIX + fence.name(), fence.toBytes());
        draft.events.add(new Held(fence.name(), fence.holder(), fence.since()));
    }

    static Outcome renew(Draft draft, Key author, String name, long number) {
        Optional<Fence> own = find(draft.tree, name).filter(fence -> fence.isOf(author, number));
        own.ifPresent(fence -> put(draft, Fence.now(draft, name, author, number)));
        return own.isPresent() ? new Outcome(Code.DONE, number) : Outcome.of(Code.GONE);
    }

    static Outcome release(Draft draft, Key author, String name, long number) {
        Optional<Fence> own = find(draft.tree, name).filter(fence -> fence.isOf(author, number));
        own.ifPresent(fence -> free(draft, fence));
        return own.isPresent() ? Outcome.DONE : Outcome.of(Code.GONE);
    }

    private static void free(Draft draft, Fence fence) {
        draft.tree = draft.tree.without(PREFIX + fence.name());
        draft.events.add(new Freed(fence.name()));
    }

    static Outcome lapse(Draft draft, int place, Lapse word) {
        Optional<Fence> found = find(draft.tree, word.fence()).filter(fence -> fence.since() == word.since());
        if (found.isEmpty()) {
            return Outcome.of(Code.GONE);
        }
        Fence fence = found.get();
        byte[] lapsed = Draft.with(fence.lapsed(), place, true);
        if (draft.hasHonest(lapsed)) {
            free(draft, fence);
        } else {
            var now = new Fence(fence.name(), fence.holder(), fence.number(), fence.since(), lapsed);
            draft.tree = draft.tree.with(PREFIX + fence.name(), now.toBytes());
        }
        return Outcome.DONE;
    }

    /// For the next set of validators, which restart the timers.
    static Tree carried(Tree tree) {
        Tree next = tree;
        for (Fence one : all(tree)) {
            var anew = new Fence(one.name(), one.holder(), one.number(), one.since(), new byte[0]);
            next = next.with(PREFIX + one.name(), anew.toBytes());
        }
        return next;
    }
}
