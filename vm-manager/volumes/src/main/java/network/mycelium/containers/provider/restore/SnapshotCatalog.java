package network.mycelium.containers.provider.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Json;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.support.json.Fields;

/// The names of the snapshots of volumes, in the primary spore. Any standard member can add one, so the node that
/// took a snapshot signs its entry. Thread-safe.
///
/// @param service gives null while the component spores is not loaded
public record SnapshotCatalog(Supplier<Coordination> service, Envelopes envelopes) {
    private static final String DOMAIN = "mycelium-volume-snapshot";
    private static final String KEYS = "containers/snapshots/";
    private static final int PAGE = 1000;
    private static final long MAX_NUMBER = 1L << 53;

    /// @param bytes of the archive
    /// @param capacity of the volume
    /// @param node that took it, and has its pin
    public record Entry(
            VolumeName volume,
            String name,
            Cid cid,
            Instant taken,
            long bytes,
            long capacity,
            boolean encrypted,
            PeerId node) {
        String path() {
            return volume + "/" + name;
        }
    }

    private interface Call<T> {
        T on(Coordination coordination) throws CoordinationException;
    }

    private <T> T call(Call<T> call) throws IOException {
        Coordination coordination = service.get();
        if (coordination == null) {
            throw new IOException("The list of snapshots requires the component spores on this node.");
        }
        try {
            return call.on(coordination);
        } catch (CoordinationException e) {
            if (e.kind() == CoordinationException.Kind.DENIED) {
                throw new IOException("The list of snapshots is unchanged: " + e.getMessage(), e);
            }
            throw new IOException("The primary spore, which lists the snapshots, is unavailable: " + e.getMessage(), e);
        }
    }

    /// @return false if the volume has a snapshot of that name
    boolean add(Entry entry) throws IOException {
        String json = Json.write(Map.of(
                "cid", entry.cid.toString(),
                "taken", entry.taken.toEpochMilli(),
                "bytes", entry.bytes,
                "capacity", entry.capacity,
                "encrypted", entry.encrypted));
        byte[] value = envelopes.seal(DOMAIN, entry.path().getBytes(UTF_8), json.getBytes(UTF_8));
        return call(coordination -> coordination.compareAndSet(KEYS + entry.path(), 0, value));
    }

    void remove(Entry entry) throws IOException {
        call(coordination -> coordination.delete(KEYS + entry.path()));
    }

    /// By volume, the oldest first.
    public List<Entry> all() throws IOException {
        return call(coordination -> {
            List<Entry> all = new ArrayList<>();
            Range range = Range.prefix(KEYS);
            while (true) {
                Coordination.View page = coordination.read(range, PAGE);
                page.keys().forEach(key -> parse(key).ifPresent(all::add));
                if (!page.more()) {
                    all.sort(Comparator.comparing((Entry one) -> one.volume.toString())
                            .thenComparing(Entry::taken));
                    return all;
                }
                range = new Range(page.keys().getLast().key() + '\0', range.to());
            }
        });
    }

    private Optional<Entry> parse(KeyValue stored) {
        String path = stored.key().substring(KEYS.length());
        String[] parts = path.split("/", 2);
        try {
            Envelopes.Opened opened = envelopes.open(DOMAIN, stored.value());
            if (parts.length < 2 || !Arrays.equals(opened.type(), path.getBytes(UTF_8))) {
                throw new IllegalArgumentException("it was signed for another snapshot");
            }
            Fields fields = Fields.lenient(Document.fieldsOf(new String(opened.payload(), UTF_8)));
            return VolumeName.parse(parts[0])
                    .map(volume -> new Entry(
                            volume,
                            parts[1],
                            Cid.parse(fields.text("cid", "")),
                            Instant.ofEpochMilli(fields.whole("taken", 0, 0, MAX_NUMBER)),
                            fields.whole("bytes", 0, 0, MAX_NUMBER),
                            fields.whole("capacity", 0, 0, MAX_NUMBER),
                            fields.truth("encrypted", false),
                            opened.signer()));
        } catch (IllegalArgumentException e) {
            System.getLogger(SnapshotCatalog.class.getName())
                    .log(Level.WARNING, "The key {0} is no valid snapshot: {1}", stored.key(), e.getMessage());
            return Optional.empty();
        }
    }
}
