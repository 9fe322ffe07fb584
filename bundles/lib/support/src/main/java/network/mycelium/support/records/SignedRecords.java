package network.mycelium.support.records;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import network.mycelium.support.rate.TokenBuckets;

/// The newest records that members have signed, within limits of size and rate. A key has the records that no other
/// covers: one, unless several authors wrote it at the same time. The order of arrival does not matter.
///
/// The caller verifies the signatures and the authors' rights, and defines the messages; `AntiEntropy` sends them.
/// It reads no clock. Not thread-safe.
///
/// @param <A> an author
/// @param <K> a key
/// @param <T> a record
public final class SignedRecords<A, K extends Comparable<? super K>, T extends SignedRecords.Entry<A, K, T>> {
    /// The quota of an author that has none.
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final int MAX_RATED_AUTHORS = 10_000;

    /// A record whose signature was verified.
    public interface Entry<A, K, T> {
        A author();

        /// What the record is about. It is the author, if each author has one record.
        K key();

        /// Whether this is the same version as another record of its key, or a later one.
        boolean covers(T other);

        /// The bytes that count against the limits.
        long size();
    }

    /// Whether to store a record.
    public enum Verdict {
        NEW,
        /// A stored record covers it.
        KNOWN,
        /// It exceeds its author's quota, or the limit of all records.
        TOO_LARGE,
        /// Its author exceeds the rate limit. A later sync brings the record again.
        TOO_FREQUENT
    }

    private static final class Usage {
        private int records;
        private long bytes;
    }

    private final NavigableMap<K, List<T>> records = new TreeMap<>();
    private final Map<A, Usage> usages = new HashMap<>();
    private Optional<TokenBuckets<A>> rates = Optional.empty();
    private long maxBytes = UNLIMITED;
    private long bytes;

    /// Limits the size of all records together.
    public SignedRecords<A, K, T> limitBytes(long max) {
        maxBytes = max;
        return this;
    }

    /// Limits the new records of each author that [#admit] accepts.
    public SignedRecords<A, K, T> limitRate(double perSecond, int burst) {
        rates = Optional.of(new TokenBuckets<>(perSecond, burst, TimeUnit.MILLISECONDS, MAX_RATED_AUTHORS));
        return this;
    }

    public boolean isNew(T record) {
        return siblings(record.key()).stream().noneMatch(known -> known.covers(record));
    }

    /// Checks a record's version and size. The records that it would replace do not count.
    ///
    /// @param quota the bytes of all records of its author
    public Verdict check(T record, long quota) {
        if (!isNew(record)) {
            return Verdict.KNOWN;
        }
        long total = bytes + record.size();
        long own = usages.getOrDefault(record.author(), new Usage()).bytes + record.size();
        for (T old : replacedBy(record)) {
            total -= old.size();
            own -= old.author().equals(record.author()) ? old.size() : 0;
        }
        return total > maxBytes || own > quota ? Verdict.TOO_LARGE : Verdict.NEW;
    }

    /// Like [#check], and counts a new record against the rate limit. A replay does not count, because any peer can
    /// send one.
    ///
    /// @param now in milliseconds of a monotonic clock
    public Verdict admit(T record, long quota, long now) {
        Verdict verdict = check(record, quota);
        boolean isLimited = verdict == Verdict.NEW
                && rates.isPresent()
                && !rates.get().of(record.author(), now).tryTake(now);
        return isLimited ? Verdict.TOO_FREQUENT : verdict;
    }

    /// Stores a record without a check. It replaces the records that it covers, and its author's record of its key.
    public void put(T record) {
        replacedBy(record).forEach(this::remove);
        List<T> siblings = new ArrayList<>(siblings(record.key()));
        siblings.add(record);
        records.put(record.key(), List.copyOf(siblings));
        count(record, 1);
    }

    private List<T> replacedBy(T record) {
        return siblings(record.key()).stream()
                .filter(old -> record.covers(old) || old.author().equals(record.author()))
                .toList();
    }

    /// @return the removed records
    public List<T> removeIf(Predicate<T> obsolete) {
        List<T> removed = stream().filter(obsolete).toList();
        removed.forEach(this::remove);
        return removed;
    }

    private void remove(T record) {
        List<T> others = siblings(record.key()).stream()
                .filter(one -> !one.author().equals(record.author()))
                .toList();
        records.compute(record.key(), (_, _) -> others.isEmpty() ? null : others);
        count(record, -1);
    }

    private void count(T record, int change) {
        Usage usage = usages.computeIfAbsent(record.author(), _ -> new Usage());
        usage.records += change;
        usage.bytes += change * record.size();
        bytes += change * record.size();
        if (usage.records == 0) {
            usages.remove(record.author());
        }
    }

    /// The record of a key that only one author writes.
    public Optional<T> get(K key) {
        return siblings(key).stream().findFirst();
    }

    /// The concurrent records of a key, in the order of their arrival.
    public List<T> siblings(K key) {
        return records.getOrDefault(key, List.of());
    }

    /// All records, in the order of their keys.
    public Stream<T> stream() {
        return records.values().stream().flatMap(List::stream);
    }

    /// A view of the keys that have records.
    public NavigableSet<K> keys() {
        return Collections.unmodifiableNavigableSet(records.navigableKeySet());
    }

    /// A view of the authors that have records.
    public Set<A> authors() {
        return Collections.unmodifiableSet(usages.keySet());
    }

    /// As many of the records that a peer lacks as fit into one message. A record that does not fit is skipped, so that
    /// it holds back no other.
    public static <R> List<R> page(Stream<R> lacking, ToLongFunction<R> size, long maxBytes) {
        List<R> page = new ArrayList<>();
        long free = maxBytes;
        for (R record : lacking.toList()) {
            if (size.applyAsLong(record) <= free) {
                free -= size.applyAsLong(record);
                page.add(record);
            }
        }
        return page;
    }
}
