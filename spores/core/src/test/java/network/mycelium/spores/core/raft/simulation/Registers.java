package network.mycelium.spores.core.raft.simulation;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import network.mycelium.simulation.history.Operation;
import network.mycelium.simulation.history.Operation.Kind;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.StoreCodec;

/// The replicated application of the simulation: numbers by name in a [Store], and a hash over all that was applied.
final class Registers {
    /// Sessions that are there from the beginning, one for each client.
    static final int CLIENTS = 20;

    private final Store store;
    private long index;
    private long hash;

    Registers() {
        this(new Store(Store.Limits.DEFAULT));
        for (int client = 0; client < CLIENTS; client++) {
            store.apply(new Command.Open(Long.MAX_VALUE / 2));
        }
    }

    private Registers(Store store) {
        this.store = store;
    }

    private static byte[] bytes(long value) {
        return ByteBuffer.allocate(8).putLong(value).array();
    }

    /// A command that is done once, however often it is sent.
    static byte[] command(Operation operation, long sequence) {
        Condition expected = operation.expected() == 0
                ? new Unchanged(operation.key(), 0)
                : new HasValue(operation.key(), bytes(operation.expected()));
        return StoreCodec.encode(new Command.Commit(
                operation.process() + 1,
                sequence,
                sequence,
                new Transaction(
                        operation.kind() == Kind.CAS ? List.of(expected) : List.of(),
                        List.of(new Put(operation.key(), bytes(operation.value()), false)),
                        List.of())));
    }

    /// @return whether a command did what it asks for
    boolean apply(Entry entry) {
        index = entry.index();
        hash = (hash * 31 + entry.term()) * 0x9E3779B97F4A7C15L + Arrays.hashCode(entry.data());
        return entry.kind() != Entry.Kind.COMMAND
                || store.apply(StoreCodec.decodeCommand(entry.data())) instanceof Done done && done.held();
    }

    long get(String key) {
        return store.get(key)
                .map(found -> ByteBuffer.wrap(found.value()).getLong())
                .orElse(0L);
    }

    long index() {
        return index;
    }

    long hash() {
        return hash;
    }

    byte[] save() {
        byte[] saved = StoreCodec.encode(store);
        return ByteBuffer.allocate(16 + saved.length)
                .putLong(index)
                .putLong(hash)
                .put(saved)
                .array();
    }

    static Registers load(byte[] saved) {
        if (saved.length == 0) {
            return new Registers();
        }
        var in = ByteBuffer.wrap(saved);
        long index = in.getLong();
        long hash = in.getLong();
        var registers = new Registers(
                StoreCodec.decodeStore(Arrays.copyOfRange(saved, 16, saved.length), Store.Limits.DEFAULT));
        registers.index = index;
        registers.hash = hash;
        return registers;
    }
}
