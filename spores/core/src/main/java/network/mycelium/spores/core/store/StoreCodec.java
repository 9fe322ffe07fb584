package network.mycelium.spores.core.store;

import java.util.List;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.core.store.Command.Advance;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Elapsed;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Command.Renew;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Result.Reason;
import network.mycelium.spores.core.store.Result.Refused;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.wire.ProtoWriter;

/// Commands, results and whole stores as bytes: `store.proto`.
public final class StoreCodec {
    private StoreCodec() {}

    // Commands.

    public static byte[] encode(Command command) {
        var out = new ProtoWriter();
        return switch (command) {
            case Open open ->
                out.message(1, number(open.millis()).text(2, open.owner())).toBytes();
            case Renew renew -> out.message(2, number(renew.session())).toBytes();
            case Close close -> out.message(3, number(close.session())).toBytes();
            case Elapsed elapsed -> out.message(4, number(elapsed.millis())).toBytes();
            case Commit commit -> {
                ProtoWriter body =
                        number(commit.session()).varint(2, commit.sequence()).varint(3, commit.answered());
                KeyCodec.write(body, commit.transaction());
                yield out.message(5, body).toBytes();
            }
            case Advance advance -> out.message(6, number(advance.revision())).toBytes();
        };
    }

    private static ProtoWriter number(long value) {
        return new ProtoWriter().varint(1, value);
    }

    /// @throws IllegalArgumentException if the bytes are no command
    public static Command decodeCommand(byte[] bytes) {
        var in = new Fields(bytes);
        int kind = in.only("a command", 1, 6);
        var body = new Fields(in.bytes(kind));
        long number = body.number(1);
        return switch (kind) {
            case 1 -> new Open(number, body.text(2));
            case 2 -> new Renew(number);
            case 3 -> new Close(number);
            case 4 -> new Elapsed(number);
            case 5 -> new Commit(number, body.number(2), body.number(3), KeyCodec.transaction(body));
            default -> new Advance(number);
        };
    }

    // Results.

    public static byte[] encode(Result result) {
        return switch (result) {
            case Done done -> {
                var body = new ProtoWriter().varint(1, done.held() ? 1 : 0).varint(2, done.revision());
                for (List<KeyValue> found : done.found()) {
                    var keys = new ProtoWriter();
                    found.forEach(key -> keys.message(1, KeyCodec.encode(key)));
                    body.message(3, keys);
                }
                yield new ProtoWriter().message(1, body).toBytes();
            }
            case Refused refused ->
                new ProtoWriter()
                        .message(2, number(refused.reason().ordinal()).text(2, refused.message()))
                        .toBytes();
        };
    }

    /// @throws IllegalArgumentException if the bytes are no result
    public static Result decodeResult(byte[] bytes) {
        var in = new Fields(bytes);
        int kind = in.only("a result", 1, 2);
        var body = new Fields(in.bytes(kind));
        if (kind == 1) {
            return new Done(
                    body.flag(1), body.number(2), body.all(3, found -> new Fields(found).all(1, KeyCodec::key)));
        }
        long reason = body.number(1);
        if (reason < 0 || reason >= Reason.values().length) {
            throw new IllegalArgumentException("a result has the unknown reason " + reason);
        }
        return new Refused(Reason.values()[(int) reason], body.text(2));
    }

    // Snapshots.

    /// All of a store but the changes that it remembers for who watches.
    public static byte[] encode(Store store) {
        ProtoWriter out = new ProtoWriter()
                .varint(1, store.revision())
                .varint(2, store.now)
                .varint(3, store.lastSession);
        for (SessionState session : store.sessions.values()) {
            ProtoWriter body = new ProtoWriter()
                    .varint(1, session.id)
                    .varint(2, session.millis)
                    .varint(3, session.ends())
                    .varint(4, session.answered());
            session.answers()
                    .forEach((sequence, answer) ->
                            body.message(5, number(sequence).bytes(2, encode(answer))));
            out.message(4, body.text(6, session.owner));
        }
        store.keys.all().forEach(key -> out.message(5, KeyCodec.encode(key)));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if the bytes are no store
    public static Store decodeStore(byte[] bytes, Store.Limits limits) {
        var in = new Fields(bytes);
        var store = new Store(limits);
        store.now = in.number(2);
        store.lastSession = in.number(3);
        for (Fields body : in.all(4, Fields::new)) {
            var session =
                    new SessionState(body.number(1), body.text(6), body.number(2), body.number(3), body.number(4));
            body.all(5, Fields::new)
                    .forEach(answer -> session.answers().put(answer.number(1), decodeResult(answer.bytes(2))));
            store.sessions.put(session.id, session);
        }
        in.all(5, KeyCodec::key).forEach(store.keys::restore);
        store.keys.restore(in.number(1));
        return store;
    }
}
