package network.mycelium.mycorrhiza.provider.market;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import network.mycelium.node.Fakes;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;

/// Stores with one log in memory.
final class MemoryStores {
    final ConcurrentSkipListMap<Long, byte[]> records = new ConcurrentSkipListMap<>();
    volatile boolean full;

    private final Log log = Fakes.of(
            Log.class,
            Map.of(
                    "first",
                    _ -> records.isEmpty() ? 1L : records.firstKey(),
                    "next",
                    _ -> next(),
                    "read",
                    a -> List.of(records.get((Long) a.getFirst())),
                    "append",
                    a -> append((List<?>) a.getFirst()),
                    "damage",
                    _ -> List.of(),
                    "truncateBefore",
                    Fakes.doing(a -> records.headMap((Long) a.getFirst()).clear())));

    final Stores stores = Fakes.of(Stores.class, Map.of("log", _ -> log, "close", _ -> true, "remove", _ -> {
        records.clear();
        return true;
    }));

    private long next() {
        return records.isEmpty() ? 1 : records.lastKey() + 1;
    }

    private long append(List<?> added) {
        if (full) {
            throw new StorageException("The disk is full.", null);
        }
        long index = next();
        added.forEach(record -> records.put(next(), (byte[]) record));
        return index;
    }
}
