package network.mycelium.spores.provider.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;
import network.mycelium.spores.core.store.Expiry;
import network.mycelium.spores.core.store.KeyCodec;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.spores.provider.access.AccessRules;
import network.mycelium.wire.ProtoWriter;

/// All keys as they were at one revision, but those that end with a session, and those of fences and
/// managers: they describe what runs now. Deadlines and access rules are included.
///
/// The file: eight letters, the SHA-256 of the rest, a message Snapshot of `store.proto` without sessions.
///
/// @param keys in their order
public record Backup(long revision, List<KeyValue> keys) {
    private static final Range ALL = new Range("", SystemKeys.ALL.to());

    private static final byte[] MAGIC = "MYCSPO01".getBytes(US_ASCII);
    private static final int HASH = 32;

    /// A full store whose keys take three bytes a character.
    private static final int MAX_BYTES = 200 << 20;

    private static final int PAGE = 1_000;
    private static final Duration LOOK = Duration.ofMillis(10);

    /// Reads page by page, and then what changed meanwhile, so that all is of one revision.
    public static Backup take(Coordination coordination) throws CoordinationException, InterruptedException {
        while (true) {
            TreeMap<String, KeyValue> keys = new TreeMap<>();
            View page = coordination.read(ALL, PAGE);
            Watch changes = coordination.watch(ALL, page.revision());
            while (page.more()) {
                page.keys().forEach(key -> keys.put(key.key(), key));
                page = coordination.read(new Range(page.keys().getLast().key() + '\0', ALL.to()), PAGE);
            }
            page.keys().forEach(key -> keys.put(key.key(), key));
            try {
                while (changes.revision() < page.revision()) {
                    changes.next(LOOK).forEach(event -> apply(event, keys));
                }
                return of(changes.revision(), keys.values());
            } catch (CoordinationException e) {
                if (e.kind() != Kind.COMPACTED) {
                    throw e;
                }
                // So much changed that it is not remembered: again, a little later.
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    /// The keys of a store that nothing writes to meanwhile.
    public static Backup of(Store store) {
        return of(store.revision(), store.get(ALL, Integer.MAX_VALUE));
    }

    private static Backup of(long revision, Collection<KeyValue> all) {
        Map<String, KeyValue> lasting = new TreeMap<>();
        // Deadlines sort after the keys that they belong to.
        for (KeyValue key : all) {
            if (lasts(key, lasting)) {
                lasting.put(key.key(), key);
            }
        }
        return new Backup(revision, List.copyOf(lasting.values()));
    }

    private static boolean lasts(KeyValue key, Map<String, KeyValue> before) {
        if (key.key().startsWith(SystemKeys.EXPIRY)) {
            KeyValue expiring = before.get(Expiry.key(key));
            return expiring != null && Expiry.deadline(expiring, key).isPresent();
        }
        return key.session() == 0
                && !AccessRules.isOperatorsOnly(Range.of(key.key()))
                && (!SystemKeys.ALL.contains(key.key()) || key.key().startsWith(SystemKeys.RULES));
    }

    /// How many keys it has, without the store's own.
    public long ordinaryKeys() {
        return keys.stream().filter(key -> !SystemKeys.ALL.contains(key.key())).count();
    }

    private static void apply(Event event, TreeMap<String, KeyValue> keys) {
        event.value().ifPresentOrElse(value -> keys.put(event.key(), value), () -> keys.remove(event.key()));
    }

    public void write(Path file) throws IOException {
        // Keys may hold what is for members alone.
        AtomicFiles.writePrivate(file, bytes());
    }

    public byte[] bytes() {
        ProtoWriter snapshot = new ProtoWriter().varint(1, revision);
        keys.forEach(key -> snapshot.message(5, KeyCodec.encode(key)));
        byte[] body = snapshot.toBytes();
        var out = new ByteArrayOutputStream(body.length + MAGIC.length + HASH);
        out.writeBytes(MAGIC);
        out.writeBytes(Sha256.bytes(body));
        out.writeBytes(body);
        return out.toByteArray();
    }

    /// @throws IOException if the file is no backup, or is damaged
    public static Backup read(Path file) throws IOException {
        byte[] hash;
        byte[] body;
        try (InputStream in = Files.newInputStream(file)) {
            if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                throw new IOException(file + " is not a backup of a primary spore");
            }
            hash = in.readNBytes(HASH);
            body = in.readNBytes(MAX_BYTES);
        }
        if (!Arrays.equals(Sha256.bytes(body), hash)) {
            throw new IOException(file + " is damaged: take another backup");
        }
        var in = new Fields(body);
        return of(in.number(1), in.all(5, KeyCodec::key));
    }
}
