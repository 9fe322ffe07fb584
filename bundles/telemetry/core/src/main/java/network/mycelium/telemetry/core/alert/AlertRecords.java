package network.mycelium.telemetry.core.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.support.records.SignedRecords;
import network.mycelium.support.records.SignedRecords.Verdict;
import network.mycelium.telemetry.core.wire.AlertRecord;
import network.mycelium.telemetry.core.wire.AlertVersions;
import network.mycelium.telemetry.series.Labels;

/// The signed records of all members. Each subject is a multi-value register: it holds the records that no other has
/// replaced, which is one unless members wrote at the same time. Thread-safe.
public final class AlertRecords {
    /// The limit of an envelope, in bytes.
    public static final int MAX_RECORD = 8 << 20;
    /// The limit of any list in a record or a message.
    public static final int MAX_ITEMS = 1 << 16;

    static final long MAX_LIFE = Duration.ofDays(400).toMillis();

    private static final String DOMAIN = "mycelium-alerts";
    private static final byte[] TYPE = "/mycelium/alerts/1".getBytes(UTF_8);
    private static final long QUOTA = 16 << 20;
    private static final long OWN_NODE_QUOTA = 1 << 20;
    private static final int LEAST_COST = 4096;
    private static final long MAX_VERSION = 1L << 62;
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final StrictParser<AlertRecord> PARSER = new StrictParser<>(
                    AlertRecord.getDescriptor(), AlertRecord.parser())
            .limit(AlertRecord.getDescriptor(), "alerts", MAX_ITEMS)
            .limit(AlertRecord.getDescriptor(), "acknowledged", MAX_ITEMS);

    /// A record with its verified signer.
    public record Signed(String author, AlertRecord record, ByteString envelope)
            implements SignedRecords.Entry<String, String, Signed> {
        public String subject() {
            return record.getHead().getSubject();
        }

        long version() {
            return record.getHead().getVersionsOrDefault(author, 0);
        }

        private boolean isCoveredBy(AlertVersions head) {
            return head.getVersionsOrDefault(author, 0) >= version();
        }

        @Override
        public String key() {
            return subject();
        }

        @Override
        public boolean covers(Signed other) {
            return other.isCoveredBy(record.getHead());
        }

        @Override
        public long size() {
            return Math.max(LEAST_COST, envelope.size());
        }
    }

    /// Is called under the lock, so it must not block.
    public interface Listener {
        /// @param own whether this node has just written the record
        /// @param durable false if only values and annotations have changed, which is not worth a write
        /// to the disk
        void added(Signed signed, boolean own, boolean durable);
    }

    private final Envelopes envelopes;
    private final AlertCluster cluster;
    private final Listener listener;
    private final SignedRecords<String, String, Signed> store = new SignedRecords<>();

    public AlertRecords(Envelopes envelopes, AlertCluster cluster, Listener listener) {
        this.envelopes = envelopes;
        this.cluster = cluster;
        this.listener = listener;
    }

    /// Takes a record from another member.
    ///
    /// @return whether it was new, and its signer may publish it
    /// @throws IllegalArgumentException if it is malformed or forged
    public boolean receive(ByteString envelope, long now) {
        Signed signed = open(envelope);
        long expires = signed.record.getExpires();
        if (expires <= now || expires > now + MAX_LIFE || !isAllowed(signed)) {
            return false;
        }
        synchronized (this) {
            return check(signed) == Verdict.NEW && add(signed, false);
        }
    }

    /// Takes a record from this node's disk. The members may not be known yet, so [#prune] checks the rights.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public synchronized void restore(ByteString envelope) {
        Signed signed = open(envelope);
        if (store.isNew(signed)) {
            store.put(signed);
        }
    }

    private Signed open(ByteString envelope) {
        if (envelope.size() > MAX_RECORD) {
            throw new IllegalArgumentException("the record exceeds the limit of 8 MiB");
        }
        Envelopes.Opened opened = envelopes.open(DOMAIN, envelope.toByteArray());
        var signed = new Signed(opened.signer().toString(), PARSER.parse(opened.payload()), envelope);
        boolean versionsValid = signed.record.getHead().getVersionsMap().values().stream()
                .allMatch(version -> version > 0 && version < MAX_VERSION);
        if (!Arrays.equals(opened.type(), TYPE)
                || !Subjects.isValid(signed.subject())
                || !versionsValid
                || signed.version() == 0) {
            throw new IllegalArgumentException("the record has an invalid type, subject or version");
        }
        if (signed.subject().startsWith(Subjects.SILENCE)) {
            Suppressions.filter(signed.record.getSelector());
        }
        return signed;
    }

    private boolean isAllowed(Signed signed) {
        Optional<String> owner = Subjects.owner(signed.subject());
        return switch (cluster.rights(signed.author)) {
            case NONE -> false;
            case OWN -> {
                String name = cluster.name(signed.author);
                yield owner.equals(Optional.of(signed.author))
                        && signed.record.getAlertsList().stream()
                                .allMatch(entry -> name.equals(entry.getLabelsOrDefault(Labels.NODE, "")));
            }
            case ALL -> owner.map(signed.author::equals).orElse(true);
        };
    }

    private Verdict check(Signed signed) {
        return store.check(signed, cluster.rights(signed.author) == AlertCluster.Rights.ALL ? QUOTA : OWN_NODE_QUOTA);
    }

    private boolean add(Signed signed, boolean own) {
        List<Signed> before = siblings(signed.subject());
        store.put(signed);
        boolean durable = before.size() != 1
                || !before.getFirst().author.equals(signed.author)
                || before.getFirst().record.getExpires() / DAY != signed.record.getExpires() / DAY
                || !essence(before.getFirst().record).equals(essence(signed.record));
        listener.added(signed, own, durable);
        return true;
    }

    /// A record without the parts that change at each evaluation.
    static AlertRecord essence(AlertRecord record) {
        return record.toBuilder()
                .clearHead()
                .clearExpires()
                .clearAlerts()
                .addAllAlerts(record.getAlertsList().stream()
                        .map(entry -> entry.toBuilder()
                                .clearValue()
                                .clearAnnotations()
                                .build())
                        .toList())
                .build();
    }

    /// Signs a record that replaces all that a subject has now.
    ///
    /// @throws IllegalStateException if a silence or an acknowledgement exceeds this node's quota
    synchronized void write(String subject, AlertRecord content, long expires, long now) {
        String self = cluster.self();
        AlertVersions known = head(subject);
        // The time keeps versions rising after the loss of a disk.
        long version = Math.max(now, known.getVersionsOrDefault(self, 0) + 1);
        AlertRecord record = content.toBuilder()
                .setHead(known.toBuilder().putVersions(self, version))
                .setExpires(expires)
                .build();
        var signed = new Signed(self, record, ByteString.copyFrom(envelopes.seal(DOMAIN, TYPE, record.toByteArray())));
        if (!Subjects.hasAlerts(subject) && check(signed) == Verdict.TOO_LARGE) {
            throw new IllegalStateException("This node has reached its limit of 4,096 alert records or 16 MiB."
                    + " Run the command on another member.");
        }
        add(signed, true);
    }

    private AlertVersions head(String subject) {
        Map<String, Long> versions = new TreeMap<>();
        for (Signed signed : siblings(subject)) {
            signed.record.getHead().getVersionsMap().forEach((peer, number) -> versions.merge(peer, number, Math::max));
        }
        return AlertVersions.newBuilder()
                .setSubject(subject)
                .putAllVersions(versions)
                .build();
    }

    synchronized List<Signed> siblings(String subject) {
        return store.siblings(subject).stream()
                .sorted(Comparator.comparing(Signed::author))
                .toList();
    }

    /// The merged state of a group.
    AlertRecord state(String subject) {
        return StateMerge.of(siblings(subject).stream().map(Signed::record).toList());
    }

    synchronized List<String> subjects(String prefix) {
        return List.copyOf(store.keys().subSet(prefix, prefix + Character.MAX_VALUE));
    }

    public synchronized List<Signed> all() {
        return store.stream().toList();
    }

    /// What this node has, for a sync.
    public synchronized List<AlertVersions> heads() {
        return store.keys().stream().map(this::head).toList();
    }

    /// The envelopes that a member with these heads lacks, up to [#MAX_RECORD] bytes in all.
    public List<ByteString> missing(List<AlertVersions> heads) {
        Map<String, AlertVersions> known = new HashMap<>();
        heads.forEach(head -> known.put(head.getSubject(), head));
        Stream<Signed> lacking = all().stream()
                .filter(one -> !one.isCoveredBy(known.getOrDefault(one.subject(), AlertVersions.getDefaultInstance())));
        return SignedRecords.page(lacking, Signed::size, MAX_RECORD).stream()
                .map(Signed::envelope)
                .toList();
    }

    /// Drops the records that have expired, or whose signer has lost the right to publish them.
    public synchronized void prune(long now) {
        store.removeIf(signed ->
                signed.record.getExpires() <= now || !(signed.author.equals(cluster.self()) || isAllowed(signed)));
    }
}
