package network.mycelium.identity.provider.statements;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.wire.SignatureCheck;
import network.mycelium.identity.provider.documents.ThrottledIntake;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Proves that a statement held, to anybody who knows the network by the hash of its genesis document: that document,
/// the charters after it, and the statement with its signatures. `StatementProof` of `statements.proto`.
///
/// @param items as members give them to each other, in the order in which they can be judged
public record StatementProof(byte[] genesis, Register register, List<byte[]> items) {
    private static final int MAX_SIZE = 128 << 20;

    /// Empty if nothing holds about that.
    static Optional<StatementProof> of(DocumentStore store, Register register) {
        return store.holding().holds(register).map(held -> {
            List<byte[]> items = new ArrayList<>(charters(store));
            items.addAll(items(store, held));
            return new StatementProof(store.genesis().bytes(), register, items);
        });
    }

    /// The first charter is in the genesis document.
    static List<byte[]> charters(DocumentStore store) {
        return store.path().stream()
                .skip(1)
                .map(charter -> item(store, charter))
                .toList();
    }

    /// A statement, after the lists that name it.
    static List<byte[]> items(DocumentStore store, Held held) {
        List<byte[]> items = new ArrayList<>();
        held.roots().forEach(root -> items.add(item(store, root)));
        items.add(item(store, held.document().hash()));
        return items;
    }

    private static byte[] item(DocumentStore store, network.mycelium.identity.core.wire.Hash document) {
        return store.item(document).orElseThrow(() -> new IllegalStateException("not kept: " + document));
    }

    byte[] toBytes() {
        var out = new ProtoWriter().bytes(1, genesis).text(2, register.kind()).text(3, register.key());
        items.forEach(item -> out.bytes(4, item));
        return out.toBytes();
    }

    /// @throws IdentityException INVALID if it is none
    public static StatementProof parse(byte[] bytes) throws IdentityException {
        byte[] genesis = {};
        String kind = "";
        String key = "";
        List<byte[]> items = new ArrayList<>();
        try {
            if (bytes.length > MAX_SIZE) {
                throw new IllegalArgumentException("it has %d bytes".formatted(bytes.length));
            }
            var in = new ProtoReader(bytes);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> genesis = in.bytes();
                    case 2 -> kind = in.utf8();
                    case 3 -> key = in.utf8();
                    case 4 -> items.add(in.bytes());
                    default -> throw new IllegalArgumentException("it has an unknown field");
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, "Invalid proof: %s.".formatted(e.getMessage()), e);
        }
        return new StatementProof(genesis, new Register(kind, key), items);
    }

    /// What was proved.
    ///
    /// @param charter the version by which it was judged
    public record Checked(Document<Genesis> genesis, int charter, Held held) {}

    /// @throws IdentityException INVALID if the statement does not hold by what is in here
    public Checked check(SignatureCheck signatures, InstantSource clock) throws IdentityException {
        DocumentStore store = load(signatures, clock);
        Held held = store.holding()
                .holds(register)
                .orElseThrow(() -> new IdentityException(
                        Kind.INVALID,
                        "The proof does not show that %s is in effect: signatures are missing.".formatted(register)));
        return new Checked(store.genesis(), store.holding().charter().version(), held);
    }

    DocumentStore load(SignatureCheck signatures, InstantSource clock) throws IdentityException {
        Document<Genesis> network;
        try {
            network = Document.genesis(genesis);
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, "Invalid proof: %s.".formatted(e.getMessage()), e);
        }
        var store = new DocumentStore(network, signatures);
        ThrottledIntake.take(store, items, "a proof", clock);
        return store;
    }
}
