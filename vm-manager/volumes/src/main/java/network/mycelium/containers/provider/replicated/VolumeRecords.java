package network.mycelium.containers.provider.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;

/// The records of replicated volumes in the primary spore. Any standard member may lead it, so each record is
/// signed, and counts only if its signer may write to the volume. Thread-safe.
///
/// @param service gives null while the component spores is not loaded
record VolumeRecords(Supplier<Coordination> service, Envelopes envelopes, StorageNodes nodes, CopyStore store) {
    /// Stands for a record whose signer may not write to the volume. No node is in sync by it, and no copy is older.
    static final VolumeRecord UNTRUSTED = new VolumeRecord(0, 0, "", List.of(""), List.of(), 0);

    private static final String DOMAIN = "mycelium-volume-record";
    private static final String KEYS = "containers/replicated/";
    private static final int PAGE = 1000;

    /// @param records by the volumes' names
    /// @param undeployed those of volumes without a deployment, with any signer; only for display
    /// @param changes tells what happens to them afterwards
    record Listing(Map<String, VolumeRecord> records, Map<String, VolumeRecord> undeployed, Watch changes) {}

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

    private record Signed(VolumeRecord record, String signer) {}

    /// @throws IllegalArgumentException if it is no signed record of that volume
    private Signed open(String name, KeyValue stored) {
        Envelopes.Opened opened = envelopes.open(DOMAIN, stored.value());
        if (!Arrays.equals(opened.type(), name.getBytes(UTF_8))) {
            throw new IllegalArgumentException("it was signed for another volume");
        }
        return new Signed(
                VolumeRecord.parse(new String(opened.payload(), UTF_8)).renamed(nodes::present),
                nodes.present(opened.signer().toString()));
    }

    /// Only an operator removes a volume, or chooses a copy by force.
    private boolean isTrusted(String name, Signed signed) {
        VolumeRecord record = signed.record;
        boolean isForced = record.writer().isEmpty() && !record.inSync().isEmpty();
        return nodes.isOperator(signed.signer) || (record.exists() && !isForced && mayWrite(name, signed.signer));
    }

    /// A copy still trusts its last writer after a change of the placement, an undeploy or a revocation.
    private boolean mayWrite(String name, String peer) {
        return peer.equals(nodes.self())
                || VolumeName.parse(name)
                        .filter(one -> nodes.selects(one, peer))
                        .isPresent()
                || store.lastWriter(name)
                        .map(nodes::present)
                        .filter(peer::equals)
                        .isPresent();
    }

    private VolumeRecord parse(String name, Optional<KeyValue> stored) throws IOException {
        if (stored.isEmpty()) {
            return VolumeRecord.NONE;
        }
        try {
            Signed signed = open(name, stored.get());
            if (isTrusted(name, signed)) {
                return signed.record;
            }
            // The signer of a removal may have been an operator then. That must not block the name for ever.
            return signed.record.exists() ? UNTRUSTED : VolumeRecord.NONE;
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the key %s is invalid (%s): delete it, and run `volume force`"
                            .formatted(KEYS + name, e.getMessage()),
                    e);
        }
    }

    VolumeRecord get(String name) throws IOException {
        return call(coordination -> parse(name, coordination.get(KEYS + name)));
    }

    /// Sets a record if it is the expected one. After an exception, calling it again finds out what happened.
    ///
    /// @return the record as it is now
    VolumeRecord replace(String name, VolumeRecord expected, VolumeRecord next) throws IOException {
        return call(coordination -> {
            while (true) {
                Optional<KeyValue> stored = coordination.get(KEYS + name);
                VolumeRecord current = parse(name, stored);
                if (!current.equals(expected)) {
                    return current;
                }
                byte[] value =
                        envelopes.seal(DOMAIN, name.getBytes(UTF_8), next.text().getBytes(UTF_8));
                if (coordination.compareAndSet(
                        KEYS + name, stored.map(KeyValue::modified).orElse(0L), value)) {
                    return next;
                }
            }
        });
    }

    /// An invalid or untrusted record is left out, so nothing happens to its copies.
    Listing all(Duration timeout) throws IOException {
        return call(coordination -> {
            Map<String, VolumeRecord> records = new HashMap<>();
            Map<String, VolumeRecord> undeployed = new HashMap<>();
            Range range = Range.prefix(KEYS);
            Coordination.View page = coordination.within(timeout).read(range, PAGE);
            long revision = page.revision();
            while (true) {
                page.keys().forEach(key -> add(key, records, undeployed));
                if (!page.more()) {
                    return new Listing(records, undeployed, coordination.watch(range, revision));
                }
                page = coordination
                        .within(timeout)
                        .read(new Range(page.keys().getLast().key() + '\0', range.to()), PAGE);
            }
        });
    }

    private void add(KeyValue key, Map<String, VolumeRecord> records, Map<String, VolumeRecord> undeployed) {
        String name = key.key().substring(KEYS.length());
        try {
            Signed signed = open(name, key);
            if (isTrusted(name, signed)) {
                records.put(name, signed.record);
            } else if (VolumeName.parse(name).flatMap(nodes::signed).isEmpty()) {
                undeployed.put(name, signed.record);
            }
        } catch (IllegalArgumentException e) {
            System.getLogger(VolumeRecords.class.getName())
                    .log(Level.DEBUG, "{0} is invalid: {1}", key.key(), e.getMessage());
        }
    }
}
