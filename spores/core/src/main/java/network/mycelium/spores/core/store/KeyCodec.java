package network.mycelium.spores.core.store;

import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.wire.ProtoWriter;

/// Keys, ranges and transactions as messages of `store.proto`. What reads throws an IllegalArgumentException if
/// the bytes are something else.
public final class KeyCodec {
    private KeyCodec() {}

    public static ProtoWriter encode(KeyValue key) {
        return new ProtoWriter()
                .text(1, key.key())
                .bytes(2, key.value())
                .varint(3, key.created())
                .varint(4, key.modified())
                .varint(5, key.session());
    }

    public static KeyValue key(byte[] bytes) {
        var in = new Fields(bytes);
        return new KeyValue(in.text(1), in.bytes(2), in.number(3), in.number(4), in.number(5));
    }

    public static ProtoWriter encode(Range range) {
        return new ProtoWriter().text(1, range.from()).text(2, range.to());
    }

    public static Range range(byte[] bytes) {
        var in = new Fields(bytes);
        return new Range(in.text(1), in.text(2));
    }

    /// Adds a transaction to the message that it is a part of.
    static void write(ProtoWriter out, Transaction transaction) {
        transaction.conditions().forEach(condition -> out.message(4, encode(condition)));
        transaction.then().forEach(operation -> out.message(5, encode(operation)));
        transaction.otherwise().forEach(operation -> out.message(6, encode(operation)));
    }

    static Transaction transaction(Fields in) {
        return new Transaction(
                in.all(4, KeyCodec::condition), in.all(5, KeyCodec::operation), in.all(6, KeyCodec::operation));
    }

    private static ProtoWriter encode(Condition condition) {
        ProtoWriter out = new ProtoWriter().text(1, condition.key());
        return switch (condition) {
            case Unchanged unchanged -> out.varint(2, unchanged.modified());
            case HasValue value -> out.bytes(3, value.value());
        };
    }

    private static Condition condition(byte[] bytes) {
        var in = new Fields(bytes);
        return in.only("a condition", 2, 3) == 2
                ? new Unchanged(in.text(1), in.number(2))
                : new HasValue(in.text(1), in.bytes(3));
    }

    private static ProtoWriter encode(Operation operation) {
        return switch (operation) {
            case Put put ->
                new ProtoWriter()
                        .message(
                                1,
                                new ProtoWriter()
                                        .text(1, put.key())
                                        .bytes(2, put.value())
                                        .varint(3, put.bound() ? 1 : 0));
            case Delete delete -> new ProtoWriter().message(2, encode(delete.range()));
            case Get get ->
                new ProtoWriter()
                        .message(
                                3,
                                new ProtoWriter()
                                        .message(1, encode(get.range()))
                                        .varint(2, get.limit()));
        };
    }

    private static Operation operation(byte[] bytes) {
        var in = new Fields(bytes);
        int kind = in.only("an operation", 1, 3);
        var body = new Fields(in.bytes(kind));
        return switch (kind) {
            case 1 -> new Put(body.text(1), body.bytes(2), body.flag(3));
            case 2 -> new Delete(new Range(body.text(1), body.text(2)));
            default -> new Get(range(body.bytes(1)), (int) body.number(2));
        };
    }
}
