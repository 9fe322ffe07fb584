package network.mycelium.telemetry.provider.stream;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.stream.StreamCodec;
import network.mycelium.telemetry.core.wire.StreamCatalog;
import network.mycelium.telemetry.core.wire.StreamDefinition;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamInfo;
import network.mycelium.telemetry.stream.StreamOptions;

/// The streams of this node and their stored catalog. It opens no store before its first use, and starts no thread
/// before there is a stream. Thread-safe.
final class LocalStreams {
    static final int MAX_STREAMS = 64;
    static final String CATALOG = "streams";

    private static final Logger LOG = System.getLogger(LocalStreams.class.getName());
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,47}");
    private static final int MAX_REMOVED = 1000;

    private final Stores stores;
    private final InstantSource clock;
    private final Map<String, StreamLog> streams = new ConcurrentSkipListMap<>();
    /// The offset at which each removed stream would continue, so that a resuming reader skips no new message.
    private final SequencedMap<String, Long> removed = new LinkedHashMap<>();
    private final ControlLoop retention = ControlLoop.every("stream-retention", Duration.ofMinutes(1), this::expire)
            .delayed();

    private boolean loaded;
    private boolean expiring;
    private boolean closed;
    private volatile String catalogProblem = "";

    LocalStreams(Stores stores, InstantSource clock) {
        this.stores = stores;
        this.clock = clock;
    }

    static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new StreamException(
                    Kind.INVALID,
                    "Invalid stream name \"%.60s\": expected 1 to 48 of a-z 0-9 . _ -, starting with a letter or digit."
                            .formatted(name));
        }
    }

    StreamLog get(String name) {
        return find(name)
                .orElseThrow(() -> new StreamException(
                        Kind.NOT_FOUND,
                        "There is no stream %s. `stream publish` and `stream set` create one.".formatted(name)));
    }

    private Optional<StreamLog> find(String name) {
        checkName(name);
        return Optional.ofNullable(streams.get(name)).or(() -> {
            load();
            return Optional.ofNullable(streams.get(name));
        });
    }

    StreamLog getOrCreate(String name) {
        return find(name).orElseGet(() -> create(name, StreamOptions.DEFAULT));
    }

    List<StreamInfo> list() {
        List<StreamLog> all;
        synchronized (this) {
            load();
            all = List.copyOf(streams.values());
        }
        return all.stream().map(StreamLog::info).toList();
    }

    /// Reads nothing from the disk, so it is empty before the first use.
    Collection<StreamLog> known() {
        return streams.values();
    }

    /// Why the catalog could not be read; empty if it could, or was not needed yet.
    String catalogProblem() {
        return catalogProblem;
    }

    private synchronized void load() {
        if (closed) {
            throw stopped();
        }
        if (loaded) {
            return;
        }
        var saved = new SavedValue(stores, CATALOG, true);
        Optional<StreamCatalog> catalog =
                saved.read(new StrictParser<>(StreamCatalog.getDescriptor(), StreamCatalog.parser())::parse);
        catalogProblem = saved.problem().orElse("");
        if (!catalogProblem.isEmpty()) {
            // Continuing would apply the default retention to streams that have a longer one.
            throw new StreamException(Kind.STORAGE, "Streams are unavailable, because " + catalogProblem);
        }
        for (StreamDefinition stream :
                catalog.map(StreamCatalog::getStreamsList).orElse(List.of())) {
            if (stream.hasSettings()) {
                add(new StreamLog(
                        stream.getName(),
                        StreamCodec.options(stream.getSettings()),
                        stream.getFirstOffset(),
                        stores,
                        clock));
            } else {
                removed.put(stream.getName(), stream.getFirstOffset());
            }
        }
        loaded = true;
        if (!removed.isEmpty()) {
            // A crash can have interrupted the last removal.
            storing(() -> stores.remove(StreamLog.store(removed.lastEntry().getKey())));
        }
    }

    private void add(StreamLog stream) {
        streams.put(stream.name, stream);
        removed.remove(stream.name);
        if (!expiring) {
            expiring = true;
            retention.start();
        }
    }

    private synchronized StreamLog create(String name, StreamOptions options) {
        load();
        if (streams.containsKey(name)) {
            return streams.get(name);
        }
        if (streams.size() >= MAX_STREAMS) {
            throw new StreamException(
                    Kind.LIMIT, "This node has the limit of %d streams. Remove one first.".formatted(MAX_STREAMS));
        }
        var stream = new StreamLog(name, options, removed.getOrDefault(name, 1L), stores, clock);
        try {
            // Reserves the quota before the catalog promises it.
            stream.configure(options);
            storing(() -> save(definition(stream, options)));
        } catch (StreamException e) {
            stream.close(e);
            throw e;
        }
        add(stream);
        return stream;
    }

    synchronized void configure(String name, StreamOptions options) {
        StreamLog stream = find(name).orElseGet(() -> create(name, options));
        if (!stream.options().equals(options)) {
            storing(() -> save(definition(stream, options)));
            stream.configure(options);
        }
    }

    synchronized void remove(String name) {
        StreamLog stream = get(name);
        long known = stream.info().end();
        long end = Math.max(
                known, stream.close(new StreamException(Kind.NOT_FOUND, "The stream %s was removed.".formatted(name))));
        streams.remove(name);
        removed.put(name, end);
        if (removed.size() > MAX_REMOVED) {
            removed.pollFirstEntry();
        }
        storing(() -> {
            try {
                save(tombstone(name, end));
            } catch (StorageException e) {
                // Removing a stream is a way to free a full disk.
                stores.remove(StreamLog.store(name));
                save(tombstone(name, end));
            }
            stores.remove(StreamLog.store(name));
        });
    }

    private static StreamDefinition definition(StreamLog stream, StreamOptions options) {
        return StreamDefinition.newBuilder()
                .setName(stream.name)
                .setSettings(StreamCodec.settings(options))
                .setFirstOffset(stream.firstOffset)
                .build();
    }

    private static StreamDefinition tombstone(String name, long end) {
        return StreamDefinition.newBuilder().setName(name).setFirstOffset(end).build();
    }

    private void save(StreamDefinition changed) {
        Map<String, StreamDefinition> all = new LinkedHashMap<>();
        removed.forEach((name, end) -> all.put(name, tombstone(name, end)));
        streams.forEach((name, stream) -> all.put(name, definition(stream, stream.options())));
        all.put(changed.getName(), changed);
        new SavedValue(stores, CATALOG, true)
                .write(StreamCatalog.newBuilder()
                        .addAllStreams(all.values())
                        .build()
                        .toByteArray());
    }

    private static void storing(Runnable change) {
        try {
            change.run();
        } catch (StorageException e) {
            throw new StreamException(Kind.STORAGE, "The list of streams cannot be updated. " + e.getMessage(), e);
        }
    }

    void expire() {
        for (StreamLog stream : streams.values()) {
            try {
                stream.expire();
            } catch (StreamException e) {
                // The health check reports a storage failure, and a stream that was removed needs no retention.
                LOG.log(Level.DEBUG, "old messages were not deleted", e);
            }
        }
    }

    private static StreamException stopped() {
        return new StreamException(Kind.CLOSED, "The component telemetry has stopped.");
    }

    void close() throws InterruptedException {
        retention.close();
        synchronized (this) {
            closed = true;
            streams.values().forEach(stream -> stream.close(stopped()));
        }
        retention.join();
    }
}
