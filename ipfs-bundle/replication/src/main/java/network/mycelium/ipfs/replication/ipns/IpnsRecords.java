package network.mycelium.ipfs.replication.ipns;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mycelium.ipfs.replication.ipns.IpnsRecord.Terms;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// The newest record of each name. An expired record stays, so that no older one can take its place. Thread-safe.
public final class IpnsRecords {
    /// The size limit of all records. At the limit, expired records make way for new names.
    public static final long MAX_BYTES = 16 << 20;

    private static final int GROUPS = 64;

    private final LoggedMap stored;
    private final InstantSource clock;
    private final long limit;
    private final NavigableMap<IpnsName, IpnsRecord> records = new TreeMap<>();
    private final long[] digests = new long[GROUPS];
    private long bytes;

    /// @param limit the size limit of all records, usually [#MAX_BYTES]
    public IpnsRecords(LoggedMap stored, InstantSource clock, long limit) {
        this.stored = stored;
        this.clock = clock;
        this.limit = limit;
        stored.all().forEach((name, record) -> set(IpnsName.parse(name), Optional.of(IpnsRecord.parse(record))));
    }

    private void set(IpnsName name, Optional<IpnsRecord> record) {
        IpnsRecord old = record.isPresent() ? records.put(name, record.get()) : records.remove(name);
        bytes += record.map(IpnsRecord::size).orElse(0) - (old == null ? 0 : old.size());
        digests[group(name)] ^= record.map(IpnsRecords::digest).orElse(0L) ^ (old == null ? 0 : digest(old));
    }

    private static int group(IpnsName name) {
        byte[] id = name.id().bytes();
        return id[id.length - 1] & (GROUPS - 1);
    }

    private static long digest(IpnsRecord record) {
        return ByteBuffer.wrap(
                        Multihash.digest(Multicodec.SHA2_256, record.toBytes()).digest())
                .getLong();
    }

    /// The newest record, which may have expired.
    public synchronized Optional<IpnsRecord> newest(IpnsName name) {
        return Optional.ofNullable(records.get(name));
    }

    /// The newest record, if it is still valid.
    public Optional<IpnsRecord> valid(IpnsName name) {
        return newest(name).filter(record -> record.expires().isAfter(clock.instant()));
    }

    public synchronized SortedMap<IpnsName, IpnsRecord> all() {
        return new TreeMap<>(records);
    }

    public synchronized int count() {
        return records.size();
    }

    /// Whether a further record of the largest size would exceed the limit.
    public synchronized boolean isFull() {
        return bytes + IpnsRecord.MAX_BYTES > limit;
    }

    /// Verifies records, and durably stores those that are newer.
    ///
    /// @return whether any was newer
    /// @throws IllegalArgumentException if a signature is wrong; nothing is stored then
    /// @throws IOException if a valid record of a new name does not fit; the others are stored
    public boolean offer(Map<IpnsName, IpnsRecord> offered) throws IOException {
        Map<IpnsName, IpnsRecord> newer = new TreeMap<>(offered);
        newer.entrySet().removeIf(one -> !isNewer(one.getKey(), one.getValue()));
        newer.forEach((name, record) -> record.verify(name));
        return !newer.isEmpty() && store(newer);
    }

    private boolean isNewer(IpnsName name, IpnsRecord record) {
        return newest(name).filter(old -> old.compareTo(record) >= 0).isEmpty();
    }

    private synchronized boolean store(Map<IpnsName, IpnsRecord> offered) throws IOException {
        Instant now = clock.instant();
        Map<IpnsName, Optional<IpnsRecord>> changes = new HashMap<>();
        Iterator<Map.Entry<IpnsName, IpnsRecord>> old = records.entrySet().iterator();
        long size = bytes;
        boolean isRefused = false;
        for (Map.Entry<IpnsName, IpnsRecord> one : offered.entrySet()) {
            IpnsRecord record = one.getValue();
            if (!isNewer(one.getKey(), record)) {
                continue;
            }
            boolean isValid = record.expires().isAfter(now);
            int growth =
                    record.size() - newest(one.getKey()).map(IpnsRecord::size).orElse(0);
            while (isValid && size + growth > limit && old.hasNext()) {
                Map.Entry<IpnsName, IpnsRecord> victim = old.next();
                if (!victim.getValue().expires().isAfter(now) && !offered.containsKey(victim.getKey())) {
                    changes.put(victim.getKey(), Optional.empty());
                    size -= victim.getValue().size();
                }
            }
            // A known name gets some headroom, or a full store would serve its old value.
            if (size + growth <= (records.containsKey(one.getKey()) ? limit + limit / 4 : limit)) {
                changes.put(one.getKey(), Optional.of(record));
                size += growth;
            } else {
                isRefused |= isValid;
            }
        }
        Map<String, Optional<byte[]>> encoded = new HashMap<>();
        changes.forEach((name, record) -> encoded.put(name.toString(), record.map(IpnsRecord::toBytes)));
        stored.update(encoded);
        changes.forEach(this::set);
        if (isRefused) {
            throw new IOException("IPNS records are limited to %,d bytes. Let unused names expire.".formatted(limit));
        }
        return !changes.isEmpty();
    }

    /// A summary for [#differing] on another node.
    public synchronized byte[] digests() {
        ByteBuffer all = ByteBuffer.allocate(GROUPS * Long.BYTES);
        all.asLongBuffer().put(digests);
        return all.array();
    }

    /// The records that a node with these digests may lack, in the order of their names.
    ///
    /// @param after the last name of the previous page
    public synchronized NavigableMap<IpnsName, IpnsRecord> differing(byte[] other, Optional<IpnsName> after, int most) {
        if (other.length != GROUPS * Long.BYTES) {
            throw new IllegalArgumentException("The digests of IPNS records cannot have " + other.length + " bytes");
        }
        NavigableMap<IpnsName, IpnsRecord> page = new TreeMap<>();
        LongBuffer theirs = ByteBuffer.wrap(other).asLongBuffer();
        if (!theirs.equals(LongBuffer.wrap(digests))) {
            after.map(name -> records.tailMap(name, false)).orElse(records).entrySet().stream()
                    .filter(one -> theirs.get(group(one.getKey())) != digests[group(one.getKey())])
                    .limit(most)
                    .forEach(one -> page.put(one.getKey(), one.getValue()));
        }
        return page;
    }

    /// Signs and stores the next record of a name.
    ///
    /// @param terms with the least sequence number that the record may have
    public synchronized IpnsRecord publish(IpnsKey key, Terms terms) throws IOException {
        long sequence = terms.sequence();
        Optional<IpnsRecord> old = newest(key.name());
        if (old.isPresent() && Long.compareUnsigned(old.get().sequence(), sequence) >= 0) {
            if (old.get().sequence() == -1) {
                throw new IOException("%s has reached the highest sequence number.".formatted(key.name()));
            }
            sequence = old.get().sequence() + 1;
        }
        IpnsRecord record = IpnsRecord.sign(
                key, new Terms(terms.value(), sequence, terms.lifetime(), terms.ttl(), terms.hasV1()), clock.instant());
        store(Map.of(key.name(), record));
        return record;
    }

    /// Signs the newest record of a key again if half of its lifetime has passed. The sequence number stays, so a
    /// node that missed a publication cannot bring the old value back.
    ///
    /// @return whether it was due
    public synchronized boolean renew(IpnsKey key) throws IOException {
        Instant now = clock.instant();
        Optional<IpnsRecord> due = newest(key.name())
                .filter(record ->
                        now.plus(record.terms().lifetime().dividedBy(2)).isAfter(record.expires()));
        return due.isPresent()
                && store(Map.of(key.name(), IpnsRecord.sign(key, due.get().terms(), now)));
    }
}
