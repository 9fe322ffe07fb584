package network.mycelium.ipfs.replication.ipns;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.ipfs.replication.ipns.IpnsRecord.Terms;
import network.mycelium.node.Fakes;
import network.mycelium.storage.Log;

/// Real [IpnsRecords] on a log in memory.
final class SimulatedRecords {
    final NavigableMap<Long, byte[]> disk = new TreeMap<>();
    private final long limit;
    private long next = 1;
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    IpnsRecords records;

    SimulatedRecords(long limit) {
        this.limit = limit;
        restart();
    }

    /// The log after a restart.
    LoggedMap open() {
        return new LoggedMap(Fakes.of(
                Log.class,
                Map.of(
                        "first",
                        _ -> disk.isEmpty() ? next : disk.firstKey(),
                        "next",
                        _ -> next,
                        "damage",
                        _ -> List.of(),
                        "read",
                        a -> List.copyOf(disk.tailMap((Long) a.getFirst()).values()),
                        "append",
                        a -> append((List<?>) a.getFirst()),
                        "truncateBefore",
                        a -> disk.keySet().removeIf(index -> index < (Long) a.getFirst()))));
    }

    private long append(List<?> added) {
        added.forEach(record -> disk.put(next++, (byte[]) record));
        return next - added.size();
    }

    void restart() {
        records = new IpnsRecords(open(), () -> now, limit);
    }

    /// A node that starts from a copy of this disk.
    SimulatedRecords copy() {
        var copy = new SimulatedRecords(limit);
        copy.disk.putAll(disk);
        copy.next = next;
        copy.restart();
        return copy;
    }

    static IpnsKey key(String seed) {
        return IpnsKey.ed25519(Arrays.copyOf(seed.getBytes(UTF_8), 32));
    }

    IpnsRecord publish(String key, String value) {
        try {
            return records.publish(key(key), new Terms("/ipns/" + value, 0, Duration.ofHours(2), Duration.ZERO, false));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<String> resolve(String key) {
        return records.valid(key(key).name()).map(SimulatedRecords::value);
    }

    static String value(IpnsRecord record) {
        return record.terms().value().substring("/ipns/".length());
    }

    void pull(SimulatedRecords other) {
        byte[] digests = records.digests();
        try {
            var page = other.records.differing(digests, Optional.empty(), 5);
            while (!page.isEmpty()) {
                records.offer(page);
                page = other.records.differing(digests, Optional.of(page.lastKey()), 5);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
