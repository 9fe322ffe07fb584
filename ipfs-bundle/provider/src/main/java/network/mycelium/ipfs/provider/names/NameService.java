package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.names.Membership.Member;
import network.mycelium.ipfs.replication.ipns.IpnsKey;
import network.mycelium.ipfs.replication.ipns.IpnsKeys;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.ipfs.replication.ipns.IpnsRecord.Terms;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;
import network.mycelium.ipfs.replication.keep.LocalReplicas;
import network.mycelium.ipfs.replication.sync.NameSync;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.storage.StorageException;

/// Publishes and resolves IPNS names. Thread-safe.
final class NameService implements NameResolver {
    /// A name must outlast the node with its key. Sequence numbers, not expiry, keep old records out.
    static final Duration LIFETIME = Duration.ofDays(3_650);

    static final Duration TTL = Duration.ofMinutes(5);

    private static final Duration MIN_LIFETIME = Duration.ofMinutes(1);
    private static final Duration MAX_LIFETIME = Duration.ofDays(36_500);
    private static final Duration LOOKUP = Duration.ofSeconds(5);
    private static final String PIN = "/ipns/";

    /// What to publish.
    ///
    /// @param key its label or IPNS name
    /// @param sequence the default is one more than the newest record's
    /// @param resolve whether the content must exist
    /// @param allowOffline whether to succeed before another member has stored the record
    record Publication(
            String key,
            String path,
            Duration lifetime,
            Duration ttl,
            OptionalLong sequence,
            boolean hasV1,
            boolean resolve,
            boolean allowOffline) {}

    private final IpfsNode node;
    private final IpnsKeys keys;
    private final IpnsRecords records;
    private final Membership membership;
    /// Publications share it while their content is pinned but has no record yet.
    private final ReadWriteLock pinning = new ReentrantReadWriteLock();

    NameService(IpfsNode node, IpnsKeys keys, IpnsRecords records, Membership membership) {
        this.node = node;
        this.keys = keys;
        this.records = records;
        this.membership = membership;
    }

    IpnsKeys keys() {
        return keys;
    }

    IpnsRecords records() {
        return records;
    }

    @Override
    public Optional<Target> resolve(String name, Duration timeout) throws IOException {
        return find(IpnsName.parse(name), timeout).map(record -> {
            Duration left = Duration.between(Instant.now(), record.expires());
            Duration ttl = Collections.min(List.of(record.terms().ttl(), left));
            return new Target(record.terms().value(), ttl.isNegative() ? Duration.ZERO : ttl);
        });
    }

    @Override
    public Optional<byte[]> record(String name, Duration timeout) throws IOException {
        return find(IpnsName.parse(name), timeout).map(IpnsRecord::toBytes);
    }

    private Optional<IpnsRecord> find(IpnsName name, Duration timeout) throws IOException {
        if (records.valid(name).isEmpty()) {
            refresh(name, timeout);
        }
        return records.valid(name);
    }

    /// The valid record of a name.
    IpnsRecord require(IpnsName name, Duration timeout) throws IOException {
        return find(name, timeout)
                .orElseThrow(() -> new IOException(records.newest(name)
                        .map(old -> "The record of %s expired at %s.".formatted(name, old.expires()))
                        .orElse("could not resolve name: /ipns/%s has no record".formatted(name))));
    }

    /// Asks other members for a newer record.
    void refresh(IpnsName name, Duration timeout) throws IOException {
        Optional<NameSync> sync = membership.sync();
        if (sync.isPresent() && !timeout.isZero()) {
            sync.get().lookUp(name, Collections.min(List.of(timeout, LOOKUP)));
        }
    }

    /// Resolves a name or a path that starts with one.
    ///
    /// @param fresh whether to ask other members although this node has a record of the first name
    String resolvePath(Names names, String name, boolean recursive, boolean fresh, Duration timeout)
            throws IOException {
        String path = Names.isNamed(name) ? name : "/ipns/" + name;
        String first = path.replaceFirst("^(/ipns/|ipns://)([^/]*).*", "$2");
        if (fresh && !first.contains(".")) {
            refresh(IpnsName.parse(first), timeout);
        }
        return (recursive ? names.resolve(path, timeout) : names.step(path, timeout)).path();
    }

    /// Pins the content, signs a record, and waits until another member has stored both.
    IpnsRecord publish(Publication what, Duration timeout) throws IOException {
        if (what.lifetime().compareTo(MIN_LIFETIME) < 0
                || what.lifetime().compareTo(MAX_LIFETIME) > 0
                || what.ttl().compareTo(MAX_LIFETIME) > 0) {
            throw new IllegalArgumentException("The lifetime must be 1 minute to 100 years, and the TTL no longer.");
        }
        IpnsKey key = keys.signer(what.key());
        IpnsName name = key.name();
        String value = Names.isNamed(what.path())
                ? what.path().replaceFirst("^ipns://", "/ipns/")
                : ContentPath.parse(what.path()).toString();
        Optional<Member> member = membership.forWrite().filter(_ -> !what.allowOffline());
        if (member.isPresent()) {
            refresh(name, timeout);
        }
        IpnsRecord record;
        pinning.readLock().lock();
        try {
            Optional<Cid> pinned = pin(name, value, what.resolve(), timeout);
            record = sign(key, value, what);
            // A node that was restored from a backup may only now learn of a higher sequence number.
            for (int tries = 0; member.isPresent() && confirm(member.get(), name, record, timeout); tries++) {
                if (records.newest(name).orElseThrow().terms().value().equals(value)) {
                    if (pinned.isPresent()) {
                        replicate(member.get(), name, pinned.get());
                    }
                    break;
                }
                if (tries == 2) {
                    throw new IOException("Another publication of %s overtook this one. Retry.".formatted(name));
                }
                record = sign(key, value, what);
            }
        } finally {
            pinning.readLock().unlock();
        }
        membership.sync().ifPresent(NameSync::changed);
        releaseOldContent(name);
        return record;
    }

    private IpnsRecord sign(IpnsKey key, String value, Publication what) throws IOException {
        if (what.sequence().isPresent()) {
            requireHigher(key.name(), what.sequence().getAsLong());
        }
        return records.publish(
                key, new Terms(value, what.sequence().orElse(0), what.lifetime(), what.ttl(), what.hasV1()));
    }

    private void requireHigher(IpnsName name, long sequence) throws IOException {
        Optional<IpnsRecord> old = records.newest(name);
        if (old.isPresent() && Long.compareUnsigned(old.get().sequence(), sequence) >= 0) {
            throw new IOException("The sequence number must be greater than that of the current record of %s, %s."
                    .formatted(name, Long.toUnsignedString(old.get().sequence())));
        }
    }

    /// @return the root that is pinned; empty for a link to a name, and for absent content that need not exist
    private Optional<Cid> pin(IpnsName name, String value, boolean mustExist, Duration timeout) throws IOException {
        if (mustExist) {
            try (Reading reading = node.content().read(timeout)) {
                reading.blocks().get(reading.resolve(node.path(value)).cid());
            }
        }
        Optional<Cid> root = root(value)
                .filter(cid -> cid.hash().code() != Multicodec.IDENTITY.code())
                .filter(cid -> mustExist || node.store().has(cid));
        if (root.isPresent()
                && node.store()
                        .pins()
                        .of(root.get())
                        .filter(pin -> pin.recursive() && !LocalReplicas.isReplica(pin))
                        .isEmpty()) {
            node.content().pin(root.get(), PIN + name, true, timeout);
        }
        return root;
    }

    private static Optional<Cid> root(String value) {
        return value.startsWith("/ipfs/") ? Optional.of(ContentPath.parse(value).root()) : Optional.empty();
    }

    private static boolean confirm(Member member, IpnsName name, IpnsRecord record, Duration timeout)
            throws IOException {
        try {
            return member.sync().confirm(name, record, timeout);
        } catch (IOException e) {
            throw new IOException(
                    ("The record of %s is stored only on this node: %s. It replicates when a member is reachable;"
                                    + " --allow-offline accepts that.")
                            .formatted(name, e.getMessage()),
                    e);
        }
    }

    private static void replicate(Member member, IpnsName name, Cid root) throws IOException {
        try {
            member.content().replicate(root);
        } catch (IOException e) {
            throw new IOException(
                    "%s is published, but its content is only on this node: %s. See `ipfs why %s`."
                            .formatted(name, e.getMessage(), root),
                    e);
        }
    }

    /// Removes the pins of earlier publications, unless a name still points to them. While another publication runs,
    /// that is left to a later one.
    private void releaseOldContent(IpnsName name) throws IOException {
        if (!pinning.writeLock().tryLock()) {
            return;
        }
        try {
            List<Pin> pins = new ArrayList<>();
            node.store().pins().forEach(pin -> !pin.name().matches(PIN + "k[0-9a-z]{50,}") || pins.add(pin));
            Set<String> used = new HashSet<>();
            for (IpnsRecord record : records.all().values()) {
                used.add(record.terms().value().replaceFirst("^/ipfs/([^/]*).*", "$1"));
            }
            for (Pin pin : pins) {
                if (!used.contains(pin.root().toString())) {
                    node.store().pins().remove(pin.root());
                }
            }
        } catch (StorageException e) {
            throw new IOException(
                    "%s is published, but its old content stays pinned: %s".formatted(name, e.getMessage()), e);
        } finally {
            pinning.writeLock().unlock();
        }
    }

    /// Stores a record that was signed elsewhere. Its content is not pinned.
    IpnsRecord put(IpnsName name, byte[] bytes, boolean allowOffline, Duration timeout) throws IOException {
        IpnsRecord record = IpnsRecord.parse(bytes).verify(name);
        if (!record.expires().isAfter(Instant.now())) {
            throw new IOException("The record expired at %s.".formatted(record.expires()));
        }
        Optional<Member> member = membership.forWrite().filter(_ -> !allowOffline);
        records.offer(Map.of(name, record));
        membership.sync().ifPresent(NameSync::changed);
        if (member.isPresent()) {
            confirm(member.get(), name, record, timeout);
        }
        if (!records.newest(name).equals(Optional.of(record))) {
            requireHigher(name, record.sequence());
        }
        return record;
    }

    /// Signs the records of this node's keys again before they expire.
    void renew() throws IOException {
        for (IpnsKey key : keys.active().values()) {
            if (records.renew(key)) {
                membership.sync().ifPresent(NameSync::changed);
            }
        }
    }
}
