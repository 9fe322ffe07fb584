package network.mycelium.bft.core.ledger;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.ledger.Operation.End;
import network.mycelium.bft.core.ledger.Operation.Lapse;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Operation.Release;
import network.mycelium.bft.core.ledger.Operation.Renew;
import network.mycelium.bft.core.ledger.Operation.Vote;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Requests as bytes, and a block's payload, which is a list of them: `ledger.proto`.
public final class RequestCodec {
    private RequestCodec() {}

    public static byte[] encode(Request request) {
        return request(request).toBytes();
    }

    /// @throws IllegalArgumentException if the bytes are no request; whether its signature is right is another question
    public static Request decode(byte[] bytes) {
        return request(new ProtoReader(bytes));
    }

    public static byte[] payload(List<Request> requests) {
        var out = new ProtoWriter();
        requests.forEach(request -> out.message(1, request(request)));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if the bytes are none
    public static List<Request> payload(byte[] bytes) {
        List<Request> requests = new ArrayList<>();
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            if (field != 1) {
                throw new IllegalArgumentException("a payload has requests, and nothing else");
            }
            requests.add(request(in.message()));
        }
        return requests;
    }

    private static ProtoWriter request(Request request) {
        return new ProtoWriter()
                .bytes(1, request.author().message())
                .varint(2, request.number())
                .message(3, operation(request.operation()))
                .bytes(4, request.signature());
    }

    private static Request request(ProtoReader in) {
        Key author = null;
        long number = 0;
        Operation operation = null;
        byte[] signature = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> author = Key.of(in.bytes());
                case 2 -> number = Fields.time(in);
                case 3 -> operation = operation(in.message());
                case 4 -> signature = in.bytes();
                default -> {}
            }
        }
        if (author == null || operation == null) {
            throw new IllegalArgumentException("a request has an author and an operation");
        }
        return new Request(author, number, operation, signature);
    }

    static ProtoWriter operation(Operation operation) {
        return switch (operation) {
            case Propose o -> new ProtoWriter().bytes(o.relayed() ? 8 : 1, o.document());
            case Vote o -> {
                ProtoWriter vote = new ProtoWriter().bytes(1, o.document().bytes());
                Fields.put(vote, 2, o.yes());
                yield new ProtoWriter().message(2, vote);
            }
            case Acquire o -> fence(3, o.fence(), o.epoch());
            case Renew o -> fence(4, o.fence(), o.number());
            case Release o -> fence(5, o.fence(), o.number());
            case Lapse o -> fence(6, o.fence(), o.since());
            case End o -> new ProtoWriter().bytes(7, o.charter().bytes());
        };
    }

    private static ProtoWriter fence(int field, String name, long number) {
        var fence = new ProtoWriter();
        Fields.put(fence, 1, name);
        Fields.put(fence, 2, number);
        return new ProtoWriter().message(field, fence);
    }

    private static Operation operation(ProtoReader in) {
        int kind = in.next();
        Operation operation = switch (kind) {
            case 1 -> new Propose(in.bytes());
            case 2 -> vote(in.message());
            case 3, 4, 5, 6 -> fence(kind, in.message());
            case 7 -> new End(Hash.of(in.bytes()));
            case 8 -> new Propose(in.bytes(), true);
            default -> throw new IllegalArgumentException("an operation is of no known kind");
        };
        if (in.next() != 0) {
            throw new IllegalArgumentException("a request has one operation");
        }
        return operation;
    }

    private static Vote vote(ProtoReader in) {
        Hash document = null;
        boolean yes = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> document = Hash.of(in.bytes());
                case 2 -> yes = Fields.flag(in);
                default -> {}
            }
        }
        if (document == null) {
            throw new IllegalArgumentException("a vote names a document");
        }
        return new Vote(document, yes);
    }

    private static Operation fence(int kind, ProtoReader in) {
        String name = "";
        long number = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> name = in.utf8();
                case 2 -> number = Fields.time(in);
                default -> {}
            }
        }
        return switch (kind) {
            case 3 -> new Acquire(name, number);
            case 4 -> new Renew(name, number);
            case 5 -> new Release(name, number);
            default -> new Lapse(name, number);
        };
    }
}
