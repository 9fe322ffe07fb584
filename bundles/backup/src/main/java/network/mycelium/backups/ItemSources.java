package network.mycelium.backups;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import network.mycelium.backups.RestorePlan.Pending;
import network.mycelium.node.backup.BackupPart;

/// Reads items for a restore. It remembers the damaged ones, because another download cannot help. Thread-safe.
final class ItemSources {
    /// Why they cannot be read, by the IDs of their snapshots.
    private final Map<String, String> damaged = new ConcurrentHashMap<>();

    private final AtomicLong bytes = new AtomicLong();
    private final Function<Snapshot, String> command;

    /// @param command gives the command that restores an earlier backup of an item
    ItemSources(Function<Snapshot, String> command) {
        this.command = command;
    }

    /// Of all items so far.
    long bytes() {
        return bytes.get();
    }

    boolean isDamaged(Pending item) {
        return damaged.containsKey(item.snapshot());
    }

    /// Whether a failure is that of a damaged item.
    boolean isDamage(String reason) {
        return damaged.values().stream().anyMatch(reason::contains);
    }

    /// An operator may have repaired the repository.
    void forgetDamage() {
        damaged.clear();
    }

    BackupPart.Stored stored(Pending item, Restic restic, String series) {
        return item.stored(() -> {
            if (isDamaged(item)) {
                throw new IOException(damaged.get(item.snapshot()));
            }
            InputStream in = restic.open(item.snapshot(), item.item());
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
                }

                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    try {
                        int count = in.read(buffer, offset, length);
                        bytes.addAndGet(Math.max(0, count));
                        return count;
                    } catch (IOException e) {
                        throw Restic.isDamaged(e)
                                ? damage(item, restic.catalog().history(series), e)
                                : e;
                    }
                }

                @Override
                public void close() throws IOException {
                    in.close();
                }
            };
        });
    }

    private IOException damage(Pending item, Catalog history, IOException cause) {
        Optional<Snapshot> earlier = Optional.ofNullable(
                history.until(item.time().minusMillis(1)).newest().get(item.item()));
        String reason = "the backup of %s from %s is damaged (%s); %s"
                .formatted(
                        item.item(),
                        HomeRestore.seconds(item.time()),
                        cause.getMessage(),
                        earlier.map(command)
                                .map("`%s` takes the one before"::formatted)
                                .orElse("it has no earlier one, so see `restic check`"));
        damaged.put(item.snapshot(), reason);
        return new IOException(reason, cause);
    }
}
