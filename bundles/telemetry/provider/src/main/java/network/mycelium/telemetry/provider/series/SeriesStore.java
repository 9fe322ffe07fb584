package network.mycelium.telemetry.provider.series;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.core.series.Chunk;
import network.mycelium.telemetry.core.series.Head;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.series.Segments;
import network.mycelium.telemetry.core.wire.ReplicaPosition;
import network.mycelium.telemetry.core.wire.SegmentSummary;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;

/// Stores series in two logs. The journal takes the new samples at each sync. A block takes all samples of about two
/// hours, compressed better, and then the journal starts empty. Thread-safe; no query or append waits for a write.
final class SeriesStore {
    private static final Logger LOG = System.getLogger(SeriesStore.class.getName());
    private static final long BLOCK_MILLIS = Duration.ofHours(2).toMillis();
    private static final long BLOCK_BYTES = 4 << 20;
    private static final long JOURNAL_QUOTA = 32 << 20;
    private static final int BATCH_BYTES = 1 << 20;
    /// A new replica starts with this much history, so that a change of the replica's member stays cheap.
    private static final long NEW_REPLICA_MILLIS = Duration.ofDays(1).toMillis();
    /// The key of the position that only holds this store's ID.
    private static final String SELF = "";

    /// @param quota bytes of the blocks
    record Limits(long quota, Duration retention, int series) {}

    /// Segments for a replica.
    record Batch(List<byte[]> segments, ReplicaPosition next, boolean more) {}

    /// @param oldest the time of the oldest sample in a block
    record Usage(int series, long bytes, long blockBytes, long blockSamples, Optional<Instant> oldest) {}

    private final String name;
    private final Limits limits;
    private final InstantSource clock;
    private final Set<String> damage = ConcurrentHashMap.newKeySet();
    private final long id;

    /// The ends of both logs when they were opened, with the ID of this run.
    private final ReplicaPosition opened;

    /// Guards all writes to the logs, and is taken before `head`.
    private final Object disk = new Object();

    private final Log journal;
    private final BlockLog blocks;
    private long blockBegan;
    private volatile Optional<String> failure = Optional.empty();

    /// Guards itself and the positions.
    private final Head head;

    private final Map<String, ReplicaPosition> positions = new HashMap<>();

    /// @param newId random; identifies this run, and the store if it is new
    SeriesStore(Stores stores, String name, boolean inBackups, Limits limits, InstantSource clock, long newId) {
        this.name = name;
        this.limits = limits;
        this.clock = clock;
        head = new Head(limits.series);
        journal = stores.log(name + "-journal", new Log.Options(JOURNAL_QUOTA, inBackups));
        blocks = new BlockLog(stores.log(name, new Log.Options(limits.quota, inBackups)), this::damaged);
        positions.putAll(blocks.positions());
        blockBegan = clock.millis();
        new StateLog(journal)
                .replay(record -> {
                    Segments.Content content = Segments.decode(record);
                    content.chunks().forEach(head::restore);
                    content.chunks().forEach(chunk -> blockBegan = Math.min(blockBegan, chunk.firstTime()));
                    positions.putAll(content.positions());
                })
                .forEach(this::damaged);
        id = positions
                .computeIfAbsent(
                        SELF, _ -> ReplicaPosition.newBuilder().setStore(newId).build())
                .getStore();
        opened = ReplicaPosition.newBuilder()
                .setRun(newId)
                .setBlocks(blocks.end())
                .setJournal(journal.next())
                .build();
    }

    private void damaged(String what) {
        if (damage.size() < 100 && damage.add(what)) {
            LOG.log(Level.WARNING, "a part of the store {0} is damaged, and is skipped: {1}", name, what);
        }
    }

    /// Runs an action that adds samples.
    void update(Consumer<Head> action) {
        synchronized (head) {
            action.accept(head);
        }
    }

    /// Notes how far a member's samples are stored. It reaches the disk together with them.
    void position(String member, ReplicaPosition position) {
        synchronized (head) {
            positions.put(member, position);
        }
    }

    Optional<ReplicaPosition> position(String member) {
        synchronized (head) {
            return Optional.ofNullable(positions.get(member));
        }
    }

    /// Whether so many samples are in memory that the next [#sync] should not wait.
    boolean isFull() {
        synchronized (head) {
            return head.bytes() >= BLOCK_BYTES;
        }
    }

    /// Writes all samples to the disk. After a failure they stay in memory, and the next call retries.
    ///
    /// @throws StorageException if the disk is full or has failed
    void sync() {
        synchronized (disk) {
            try {
                if (!writeJournal() || isBlockDue()) {
                    writeBlock();
                }
                failure = Optional.empty();
            } catch (StorageException e) {
                failure = Optional.of(String.valueOf(e.getMessage()));
                throw e;
            }
        }
    }

    private boolean isBlockDue() {
        return isFull() || journal.bytes() > JOURNAL_QUOTA / 2 || Math.abs(clock.millis() - blockBegan) >= BLOCK_MILLIS;
    }

    /// @return false if only a block can take the samples
    private boolean writeJournal() {
        if (!journal.damage().isEmpty() || journal.bytes() > journal.quota() / 2) {
            return false;
        }
        List<Chunk> chunks;
        Map<String, ReplicaPosition> reached;
        synchronized (head) {
            chunks = head.sealForJournal();
            reached = Map.copyOf(positions);
        }
        List<byte[]> segments = Segments.encodeAll(chunks, reached);
        if (segments.stream().mapToLong(segment -> segment.length).sum() > journal.quota() / 4) {
            return false;
        }
        if (!segments.isEmpty()) {
            journal.append(segments);
            update(_ -> head.journaled(chunks.size()));
        }
        return true;
    }

    private void writeBlock() {
        Head.Cut cut;
        Map<String, ReplicaPosition> reached;
        synchronized (head) {
            cut = head.cut();
            reached = Map.copyOf(positions);
        }
        if (!cut.chunks().isEmpty()) {
            blocks.write(cut.chunks(), reached);
        }
        update(_ -> head.stored(cut));
        blockBegan = clock.millis();
        journal.truncateBefore(journal.next() + 1);
        blocks.expire(clock.millis(), limits.retention.toMillis());
    }

    /// Passes on the chunks of matching series that overlap a period. Some samples may come twice.
    ///
    /// @param warnings receives a sentence if stored samples cannot be read
    void select(List<LabelMatcher> matchers, long from, long to, Consumer<Chunk> found, Consumer<String> warnings) {
        LabelFilter filter = LabelFilter.metered(matchers);
        List<Chunk> recent;
        // Memory comes first: a chunk leaves it only after its block is listed.
        synchronized (head) {
            recent = head.select(filter, from, to);
        }
        recent.forEach(found);
        Optional<String> metric = matchers.stream()
                .filter(matcher -> matcher.name().equals(Labels.NAME) && matcher.type() == LabelMatcher.Type.EQUAL)
                .map(LabelMatcher::value)
                .findFirst();
        for (BlockLog.Entry entry : blocks.entries()) {
            SegmentSummary summary = entry.summary();
            if (summary.getFirstTime() > to
                    || summary.getLastTime() < from
                    || metric.filter(one -> !covers(summary, one)).isPresent()) {
                continue;
            }
            try {
                blocks.read(entry).stream()
                        .flatMap(segment -> Segments.decode(segment).chunks().stream())
                        .filter(chunk -> chunk.overlaps(from, to) && filter.test(chunk.labels()))
                        .forEach(found);
            } catch (DamagedException e) {
                damaged(e.getMessage());
                warnings.accept("some samples from %s to %s are damaged, and are left out"
                        .formatted(
                                Instant.ofEpochMilli(summary.getFirstTime()),
                                Instant.ofEpochMilli(summary.getLastTime())));
            }
        }
    }

    private static boolean covers(SegmentSummary summary, String metric) {
        return summary.getFirstMetric().compareTo(metric) <= 0 && metric.compareTo(summary.getLastMetric()) <= 0;
    }

    /// The samples after a position, each series in the order of arrival. A batch can repeat earlier samples.
    Batch after(ReplicaPosition given) {
        synchronized (disk) {
            boolean lost = given.getStore() == id && isLost(given);
            boolean known = given.getStore() == id && !lost;
            long since = known ? Long.MIN_VALUE : clock.millis() - NEW_REPLICA_MILLIS;
            ReplicaPosition.Builder next =
                    known ? given.toBuilder() : ReplicaPosition.newBuilder().setStore(id);
            next.setRun(opened.getRun()).setLostUntil(lost ? clock.millis() : given.getLostUntil());
            List<byte[]> segments = new ArrayList<>();
            int bytes = 0;
            for (BlockLog.Entry entry : blocks.entries()) {
                if (entry.index() >= next.getBlocks() && entry.summary().getLastTime() >= since) {
                    if (bytes >= BATCH_BYTES) {
                        return new Batch(segments, next.build(), true);
                    }
                    bytes += copy(() -> blocks.read(entry), segments);
                    next.setBlocks(entry.index() + 1);
                }
            }
            next.setBlocks(blocks.end()).setJournal(Math.max(next.getJournal(), journal.first()));
            for (; next.getJournal() < journal.next(); next.setJournal(next.getJournal() + 1)) {
                if (bytes >= BATCH_BYTES) {
                    return new Batch(segments, next.build(), true);
                }
                bytes += copy(() -> journal.read(next.getJournal(), 1).stream().findFirst(), segments);
            }
            List<Chunk> recent;
            synchronized (head) {
                recent = head.unjournaled();
            }
            segments.addAll(Segments.encodeAll(recent, Map.of()));
            return new Batch(segments, next.build(), false);
        }
    }

    /// Whether a replica has read records that this disk no longer has. Earlier versions send no run.
    private boolean isLost(ReplicaPosition given) {
        boolean earlier = given.getRun() != 0 && given.getRun() != opened.getRun();
        return given.getBlocks() > (earlier ? opened.getBlocks() : blocks.end())
                || given.getJournal() > (earlier ? opened.getJournal() : journal.next());
    }

    /// The members that have lost samples from this time on, which their replicas here still have.
    Set<String> lostSince(long time) {
        synchronized (head) {
            return positions.entrySet().stream()
                    .filter(one ->
                            one.getValue().getLostUntil() != 0 && one.getValue().getLostUntil() >= time)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }
    }

    private int copy(Supplier<Optional<byte[]>> read, List<byte[]> segments) {
        try {
            Optional<byte[]> segment = read.get();
            segment.ifPresent(segments::add);
            return segment.map(bytes -> bytes.length).orElse(0);
        } catch (DamagedException e) {
            damaged(e.getMessage());
            return 0;
        }
    }

    Usage usage() {
        int series;
        synchronized (head) {
            series = head.series();
        }
        List<SegmentSummary> all =
                blocks.entries().stream().map(BlockLog.Entry::summary).toList();
        return new Usage(
                series,
                blocks.bytes() + journal.bytes(),
                all.stream().mapToLong(SegmentSummary::getBytes).sum(),
                all.stream().mapToLong(SegmentSummary::getSamples).sum(),
                all.stream()
                        .map(SegmentSummary::getFirstTime)
                        .min(Long::compare)
                        .map(Instant::ofEpochMilli));
    }

    /// Why the last sync failed.
    Optional<String> failure() {
        return failure;
    }

    /// What was found damaged since the store was opened.
    List<String> damage() {
        return damage.stream().sorted().toList();
    }
}
