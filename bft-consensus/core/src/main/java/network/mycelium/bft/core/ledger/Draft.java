package network.mycelium.bft.core.ledger;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A ledger while a payload is applied to it: its entries, and some numbers that are written back at the end.
final class Draft {
    private static final String NUMBERS = "numbers";

    final Validators validators;
    final List<Event> events = new ArrayList<>();
    Tree tree;
    /// Of the last request.
    long serial;

    long authors;
    long decisions;
    /// Of fences.
    long epoch;

    long lastFence;
    boolean ended;
    long refused;

    Draft(Validators validators, Tree tree) {
        this.validators = validators;
        this.tree = tree;
        tree.get(NUMBERS).ifPresent(this::read);
    }

    private void read(byte[] numbers) {
        var in = new ProtoReader(numbers);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> serial = in.varint();
                case 2 -> authors = in.varint();
                case 3 -> decisions = in.varint();
                case 4 -> epoch = in.varint();
                case 5 -> lastFence = in.varint();
                case 6 -> ended = Fields.flag(in);
                case 7 -> refused = in.varint();
                default -> {}
            }
        }
    }

    Tree finished() {
        var out = new ProtoWriter();
        Fields.put(out, 1, serial);
        Fields.put(out, 2, authors);
        Fields.put(out, 3, decisions);
        Fields.put(out, 4, epoch);
        Fields.put(out, 5, lastFence);
        Fields.put(out, 6, ended);
        Fields.put(out, 7, refused);
        return tree.with(NUMBERS, out.toBytes());
    }

    /// Whether so many are more than may be faulty, so that an honest one is among them.
    boolean hasHonest(byte[] voters) {
        return count(voters) > validators.faulty();
    }

    boolean isQuorum(byte[] voters) {
        return count(voters) >= validators.quorum();
    }

    /// The place of a validator; empty for others.
    Optional<Integer> place(Key author) {
        return Optional.of(validators.indexOf(author)).filter(place -> place >= 0);
    }

    // Sets of validators, by their places.

    static int count(byte[] voters) {
        return BitSet.valueOf(voters).cardinality();
    }

    static boolean has(byte[] voters, int place) {
        return BitSet.valueOf(voters).get(place);
    }

    static byte[] with(byte[] voters, int place, boolean there) {
        BitSet all = BitSet.valueOf(voters);
        all.set(place, there);
        return all.toByteArray();
    }
}
