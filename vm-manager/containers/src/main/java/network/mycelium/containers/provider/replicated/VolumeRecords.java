package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;

/// The records of replicated volumes in the primary spore. Thread-safe.
///
/// @param service gives null while the component spores is not loaded
/// @param present gives the peer ID of a node that may have changed its key
record VolumeRecords(Supplier<Coordination> service, UnaryOperator<String> present) {
    private static final String KEYS = "containers/replicated/";
    private static final int PAGE = 1000;

    /// @param records by the volumes' names
    /// @param changes tells what happens to them afterwards
    record Listing(Map<String, VolumeRecord> records, Watch changes) {}

    private interface Call<T> {
        T on(Coordination coordination) throws CoordinationException, IOException;
    }

    private <T> T call(Call<T> call) throws IOException {
        Coordination coordination = service.get();
        if (coordination == null) {
            throw new IOException("replicated volumes require the component spores on each node");
        }
        try {
            return call.on(coordination);
        } catch (CoordinationException e) {
            throw new IOException("the primary spore is unavailable: " + e.getMessage(), e);
        }
    }

    private VolumeRecord parse(Optional<KeyValue> stored) throws IOException {
        try {
            return stored.map(one -> VolumeRecord.parse(one.text()).renamed(present))
                    .orElse(VolumeRecord.NONE);
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the key %s is invalid (%s): delete it, and run `volume force`"
                            .formatted(stored.orElseThrow().key(), e.getMessage()),
                    e);
        }
    }

    VolumeRecord get(String name) throws IOException {
        return call(coordination -> parse(coordination.get(KEYS + name)));
    }

    /// Sets a record if it is the expected one. After an exception, calling it again finds out what happened.
    ///
    /// @return the record as it is now
    VolumeRecord replace(String name, VolumeRecord expected, VolumeRecord next) throws IOException {
        return call(coordination -> {
            while (true) {
                Optional<KeyValue> stored = coordination.get(KEYS + name);
                VolumeRecord current = parse(stored);
                if (!current.equals(expected)) {
                    return current;
                }
                byte[] value = next.text().getBytes(StandardCharsets.UTF_8);
                if (coordination.compareAndSet(
                        KEYS + name, stored.map(KeyValue::modified).orElse(0L), value)) {
                    return next;
                }
            }
        });
    }

    /// An invalid record is left out, so nothing happens to its copies.
    Listing all(Duration timeout) throws IOException {
        return call(coordination -> {
            Map<String, VolumeRecord> records = new HashMap<>();
            Range range = Range.prefix(KEYS);
            Coordination.View page = coordination.within(timeout).read(range, PAGE);
            long revision = page.revision();
            while (true) {
                page.keys().forEach(key -> add(key, records));
                if (!page.more()) {
                    return new Listing(records, coordination.watch(range, revision));
                }
                page = coordination
                        .within(timeout)
                        .read(new Range(page.keys().getLast().key() + '\0', range.to()), PAGE);
            }
        });
    }

    private void add(KeyValue key, Map<String, VolumeRecord> records) {
        try {
            records.put(
                    key.key().substring(KEYS.length()),
                    VolumeRecord.parse(key.text()).renamed(present));
        } catch (IllegalArgumentException e) {
            System.getLogger(VolumeRecords.class.getName())
                    .log(Level.DEBUG, "{0} is invalid: {1}", key.key(), e.getMessage());
        }
    }
}
