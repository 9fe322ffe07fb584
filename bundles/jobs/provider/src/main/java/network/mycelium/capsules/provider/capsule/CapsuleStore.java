package network.mycelium.capsules.provider.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.DamagedException;

/// Stores capsules as blocks, and indexes them in notes. Thread-safe.
///
/// A capsule counts as stored once its notes are. Notes become durable in the order of arrival, so a crash never
/// leaves a capsule without its ancestors. `docs/formats/capsules.md` lists the keys.
final class CapsuleStore {
    private static final char CAPSULE = 'c';
    private static final char ARRIVAL = 's';
    private static final char CHILD = 'k';
    private static final char ACTION = 'a';
    private static final char PRODUCT = 'o';
    private static final char VERSION = 'v';
    private static final char HEAD = 'h';
    private static final char NAME = 'n';
    private static final char COUNT = 'm';
    private static final char LAST_RESULT = 'r';
    private static final char CURSOR = 'p';

    /// Beyond this, a writer waits for the disk.
    private static final int MAX_PENDING_NOTES = 8192;

    private static final byte[] REMOVED = {};

    private final Blocks blocks;
    private final BufferedNotes notes;
    private final Runnable changed;
    private final ReentrantLock writing = new ReentrantLock();
    private final AtomicLong count = new AtomicLong();

    /// How much of a peer's list this node has seen.
    ///
    /// @param last the entry before `position`
    record Cursor(long position, Optional<Cid> last) {
        static final Cursor START = new Cursor(0, Optional.empty());
    }

    /// @param changed schedules a [#flush]; it does not block
    CapsuleStore(Blocks blocks, Runnable changed) {
        this.blocks = blocks;
        this.notes = new BufferedNotes(blocks);
        this.changed = changed;
        count.set(notes.get(key(COUNT))
                .map(bytes -> ByteBuffer.wrap(bytes).getLong())
                .orElse(0L));
    }

    private static byte[] key(char kind, byte[]... parts) {
        var key = new ByteArrayOutputStream();
        key.write(kind);
        for (byte[] part : parts) {
            key.writeBytes(part);
        }
        return key.toByteArray();
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static byte[] digest(Cid id) {
        return id.hash().digest();
    }

    private static byte[] sha256(byte[] bytes) {
        return Multihash.digest(Multicodec.SHA2_256, bytes).digest();
    }

    private static byte[] nameKey(String name) {
        return sha256(name.getBytes(UTF_8));
    }

    /// Short ids keep the end of a CID, so its index is ordered by the end.
    private static byte[] reversed(byte[] bytes) {
        byte[] reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return reversed;
    }

    /// Stores a capsule whose parents are stored. If it is stored already, this repairs a damaged block.
    ///
    /// @param own whether it is this node's latest result
    /// @return whether it is new
    /// @throws StorageException if the disk is full or failed
    boolean put(Capsule capsule, boolean own) {
        if (notes.pending() > MAX_PENDING_NOTES) {
            notes.flush();
        }
        blocks.putHashed(capsule.id().hash().bytes(), capsule.encoded());
        writing.lock();
        try {
            if (isIndexed(capsule.id())) {
                return false;
            }
            List<Blocks.Note> batch = index(capsule, count.get());
            if (own) {
                batch.add(new Blocks.Note(key(LAST_RESULT), digest(capsule.id())));
            }
            notes.put(batch);
            count.incrementAndGet();
        } finally {
            writing.unlock();
        }
        changed.run();
        return true;
    }

    private static List<Blocks.Note> index(Capsule capsule, long position) {
        byte[] digest = digest(capsule.id());
        byte[] oldestFirst = number(position);
        byte[] newestFirst = number(~position);
        List<Blocks.Note> batch = new ArrayList<>();
        Consumer<byte[]> entry = key -> batch.add(new Blocks.Note(key, digest));
        batch.add(new Blocks.Note(key(COUNT), number(position + 1)));
        entry.accept(key(CAPSULE, reversed(digest)));
        entry.accept(key(ARRIVAL, oldestFirst));
        capsule.parents().forEach(parent -> entry.accept(key(CHILD, digest(parent), oldestFirst)));
        for (Cid product : CapsuleLinks.products(capsule.body())) {
            entry.accept(key(PRODUCT, sha256(product.hash().bytes()), newestFirst));
        }
        if (capsule.body() instanceof ResultBody result) {
            entry.accept(key(ACTION, digest(CapsuleCodec.idOf(result.action())), newestFirst));
        } else if (capsule.body() instanceof VersionBody version) {
            byte[] name = nameKey(version.name());
            byte[] text = version.name().getBytes(UTF_8);
            batch.add(new Blocks.Note(key(NAME, text), text));
            entry.accept(key(VERSION, name, newestFirst));
            entry.accept(key(HEAD, name, digest));
            capsule.parents().forEach(parent -> batch.add(new Blocks.Note(key(HEAD, name, digest(parent)), REMOVED)));
        }
        return batch;
    }

    private boolean isIndexed(Cid id) {
        return CapsuleCodec.isId(id)
                && notes.get(key(CAPSULE, reversed(digest(id)))).isPresent();
    }

    /// False also for a capsule whose block was found damaged, so that a sync replaces it.
    boolean has(Cid id) {
        return isIndexed(id) && blocks.has(id.hash().bytes());
    }

    Optional<Capsule> find(Cid id) {
        return isIndexed(id) ? read(id) : Optional.empty();
    }

    /// As [#find], for an id from the index or from a stored capsule's parents. It saves a lookup.
    Optional<Capsule> read(Cid id) {
        try {
            return blocks.get(id.hash().bytes()).map(block -> CapsuleCodec.decodeStored(id, block));
        } catch (DamagedException quarantined) {
            // The health check reports it.
            return Optional.empty();
        }
    }

    long count() {
        return count.get();
    }

    /// The capsule that arrived at a position, from 0.
    Optional<Cid> at(long position) {
        return notes.get(key(ARRIVAL, number(position))).map(CapsuleCodec::idOfDigest);
    }

    /// The most recent arrivals, newest first. The stream reads them on demand.
    Stream<Capsule> newest(int limit) {
        long end = count();
        return Stream.iterate(end - 1, position -> position - 1)
                .limit(Math.min(end, limit))
                .flatMap(position -> at(position).flatMap(this::read).stream());
    }

    private List<Cid> ids(int limit, char kind, byte[] prefix) {
        return notes.scan(key(kind, prefix), limit).stream()
                .map(CapsuleCodec::idOfDigest)
                .toList();
    }

    List<Cid> endingWith(byte[] suffix) {
        return ids(Integer.MAX_VALUE, CAPSULE, reversed(suffix));
    }

    List<Cid> children(Cid id, int limit) {
        return ids(limit, CHILD, digest(id));
    }

    List<Cid> results(Cid action, int limit) {
        return CapsuleCodec.isId(action) ? ids(limit, ACTION, digest(action)) : List.of();
    }

    List<Cid> producers(Cid content, int limit) {
        return ids(limit, PRODUCT, sha256(content.hash().bytes()));
    }

    List<Cid> versions(String name, int limit) {
        return ids(limit, VERSION, nameKey(name));
    }

    List<Cid> heads(String name) {
        return ids(Capsule.MAX_PARENTS, HEAD, nameKey(name));
    }

    List<String> names(int limit) {
        return notes.scan(key(NAME), limit).stream()
                .map(name -> new String(name, UTF_8))
                .toList();
    }

    Optional<Cid> lastOwnResult() {
        return notes.get(key(LAST_RESULT)).map(CapsuleCodec::idOfDigest);
    }

    Cursor cursor(PeerId peer) {
        return notes.get(key(CURSOR, peer.bytes()))
                .map(bytes -> new Cursor(
                        ByteBuffer.wrap(bytes).getLong(),
                        Optional.of(CapsuleCodec.idOfDigest(Arrays.copyOfRange(bytes, Long.BYTES, bytes.length)))))
                .orElse(Cursor.START);
    }

    void saveCursor(PeerId peer, long position, Cid last) {
        byte[] value = ByteBuffer.allocate(Long.BYTES + digest(last).length)
                .putLong(position)
                .put(digest(last))
                .array();
        notes.put(List.of(new Blocks.Note(key(CURSOR, peer.bytes()), value)));
        changed.run();
    }

    /// @throws StorageException if the disk is full or failed
    void flush() {
        notes.flush();
    }
}
