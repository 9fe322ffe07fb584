package network.mycelium.identity.core.document;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The body of a statement of kind `compaction`. It voids the statements of one kind up to a rank, except those that it
/// lists. Its size depends on what is in use, so it replaces any number of tombstones.
///
/// @param through the highest sequence that it covers under its own charter; earlier charters are covered entirely
/// @param kept the [#id]s of the registers and single statements that it spares
public record Compaction(long through, SortedSet<Hash> kept) {
    public static final String KIND = "compaction";
    /// As many ids as fit into a body.
    public static final int MAX_KEPT = 4_090;

    private static final int ID_SIZE = 16;
    private static final String EVERYBODY = "*";

    /// What a compaction applies to. Its register's key is `SIGNER/KIND`, or `*/KIND`.
    ///
    /// @param signer peer id of the operator whose signatures it withdraws; empty if it applies to all signers
    public record Scope(Optional<String> signer, String kind) {
        public static Scope of(Key signer, String kind) {
            return new Scope(Optional.of(signer.peer()), kind);
        }

        public static Scope shared(String kind) {
            return new Scope(Optional.empty(), kind);
        }

        /// Empty for every register that is not a compaction's.
        public static Optional<Scope> of(Register register) {
            int slash = register.kind().equals(KIND) ? register.key().indexOf('/') : -1;
            if (slash < 0) {
                return Optional.empty();
            }
            String signer = register.key().substring(0, slash);
            return Optional.of(new Scope(
                    Optional.of(signer).filter(id -> !id.equals(EVERYBODY)),
                    register.key().substring(slash + 1)));
        }

        public Register register() {
            return new Register(KIND, signer.orElse(EVERYBODY) + "/" + kind);
        }
    }

    public Compaction {
        kept = Collections.unmodifiableSortedSet(new TreeSet<>(kept));
    }

    /// The first 16 bytes of the hash of a register or a statement.
    public static Hash id(Hash hash) {
        return new Hash(hash.a(), hash.b(), 0, 0);
    }

    /// Whether it voids a statement of its kind.
    ///
    /// @param charter the version under which the compaction was made
    public boolean covers(int charter, Document<StatementDocument> document) {
        StatementDocument statement = document.content();
        boolean reached =
                statement.charter() < charter || statement.charter() == charter && statement.sequence() <= through;
        return reached
                && !kept.contains(id(document.hash()))
                && !kept.contains(id(statement.register().hash()));
    }

    /// Empty if the body is malformed: such a compaction voids nothing.
    public static Optional<Compaction> of(StatementDocument statement) {
        try {
            return Optional.of(parse(statement.body()));
        } catch (MalformedDocument e) {
            return Optional.empty();
        }
    }

    /// @throws MalformedDocument if it is not in canonical form
    public static Compaction parse(byte[] body) {
        return Fields.canonical(KIND, body, StatementDocument.MAX_BODY, Compaction::read, Compaction::write);
    }

    public byte[] toBytes() {
        return write().toBytes();
    }

    private static Compaction read(ProtoReader in) {
        long through = 0;
        SortedSet<Hash> kept = new TreeSet<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> through = Fields.uint32(in);
                case 2 -> readIds(ByteBuffer.wrap(in.bytes()), kept);
                default -> throw new MalformedDocument("a compaction has an unknown field");
            }
        }
        return new Compaction(through, kept);
    }

    private static void readIds(ByteBuffer ids, SortedSet<Hash> kept) {
        Fields.require(ids.remaining() % ID_SIZE == 0, "a compaction lists ids of 16 bytes");
        while (ids.hasRemaining()) {
            kept.add(new Hash(ids.getLong(), ids.getLong(), 0, 0));
        }
    }

    private ProtoWriter write() {
        ByteBuffer ids = ByteBuffer.allocate(kept.size() * ID_SIZE);
        kept.forEach(id -> ids.putLong(id.a()).putLong(id.b()));
        var out = new ProtoWriter();
        Fields.put(out, 1, through);
        Fields.put(out, 2, ids.array());
        return out;
    }
}
