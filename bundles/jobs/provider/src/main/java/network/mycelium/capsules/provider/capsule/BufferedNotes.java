package network.mycelium.capsules.provider.capsule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.storage.Blocks;

/// Collects notes in memory, so that many capsules share one disk sync. Reads see the collected notes. Thread-safe.
final class BufferedNotes {
    private final Blocks blocks;
    /// An empty value removes a note. Guarded by this.
    private final NavigableMap<byte[], byte[]> pending = new TreeMap<>(Arrays::compareUnsigned);

    private final ReentrantLock flushing = new ReentrantLock();

    BufferedNotes(Blocks blocks) {
        this.blocks = blocks;
    }

    /// Adds notes that become durable together.
    synchronized void put(List<Blocks.Note> notes) {
        notes.forEach(note -> pending.put(note.key(), note.value()));
    }

    synchronized int pending() {
        return pending.size();
    }

    Optional<byte[]> get(byte[] key) {
        byte[] value;
        synchronized (this) {
            value = pending.get(key);
        }
        return value == null ? blocks.note(key) : Optional.of(value).filter(bytes -> bytes.length > 0);
    }

    /// The values of the first notes with a prefix, in the order of their keys.
    List<byte[]> scan(byte[] prefix, int limit) {
        // Memory first: a flush drops a note from there only after the disk has it.
        NavigableMap<byte[], byte[]> found = pendingWith(prefix);
        long wanted = (long) limit + found.size();
        var read = new AtomicLong();
        blocks.forEachNote(prefix, note -> {
            found.putIfAbsent(note.key(), note.value());
            return read.incrementAndGet() < wanted;
        });
        return found.values().stream()
                .filter(value -> value.length > 0)
                .limit(limit)
                .toList();
    }

    private synchronized NavigableMap<byte[], byte[]> pendingWith(byte[] prefix) {
        NavigableMap<byte[], byte[]> found = new TreeMap<>(Arrays::compareUnsigned);
        for (var note : pending.tailMap(prefix).entrySet()) {
            byte[] key = note.getKey();
            if (!Arrays.equals(key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length)) {
                break;
            }
            found.put(key, note.getValue());
        }
        return found;
    }

    /// Makes the notes durable, with all blocks that were put before. After a failure they stay in memory.
    void flush() {
        flushing.lock();
        try {
            List<Blocks.Note> batch = new ArrayList<>();
            synchronized (this) {
                pending.forEach((key, value) -> batch.add(new Blocks.Note(key, value)));
            }
            if (!batch.isEmpty()) {
                blocks.note(batch);
            }
            synchronized (this) {
                // Arrays compare by identity, so a value that was replaced meanwhile stays.
                batch.forEach(note -> pending.remove(note.key(), note.value()));
            }
        } finally {
            flushing.unlock();
        }
    }
}
