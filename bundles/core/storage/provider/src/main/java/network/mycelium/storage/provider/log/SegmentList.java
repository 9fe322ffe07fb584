package network.mycelium.storage.provider.log;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log.Damage;
import network.mycelium.storage.provider.disk.Disk;

/// Reads across the segments that a log had at one moment. The log holds the locks.
///
/// @param all oldest first
record SegmentList(Disk disk, List<LogSegment> all) {
    private static final Logger LOG = System.getLogger(SegmentList.class.getName());

    void checkThere(long from, long next) {
        if (from < all.getFirst().first() && from < next) {
            throw new DamagedException(
                    "Records %,d to %,d of the log in %s are gone: no file has them. Later ones can be read; restore the file, or truncate the log before record %d."
                            .formatted(
                                    from,
                                    all.getFirst().first() - 1,
                                    disk.place(),
                                    all.getFirst().first()),
                    null);
        }
    }

    void read(long from, int bytes, List<byte[]> into) throws IOException {
        int left = bytes;
        long at = from;
        for (int i = 0; i < all.size() && (into.isEmpty() || left > 0); i++) {
            LogSegment segment = all.get(i);
            long end = i + 1 < all.size() ? all.get(i + 1).first() : segment.next();
            if (at < segment.first() || at >= end) {
                continue;
            }
            if (i + 1 < all.size()) {
                segment.look(end);
            }
            int taken = readFrom(segment, at, left, into, i + 1 < all.size() ? end : -1);
            if (taken < 0) {
                return;
            }
            left -= taken;
            at = from + into.size();
            if (at < end) {
                return;
            }
        }
    }

    private static int readFrom(LogSegment segment, long at, int bytes, List<byte[]> into, long end)
            throws IOException {
        try {
            return segment.read(at, bytes, into);
        } catch (DamagedException e) {
            if (end >= 0) {
                segment.forget();
                segment.look(end);
            }
            throw e;
        }
    }

    void close() {
        for (LogSegment segment : all) {
            try {
                segment.close();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "{0} in {1} did not close: {2}", segment.name(), disk.place(), e.getMessage());
            }
        }
    }

    List<Damage> damage(long first) {
        List<Damage> damage = new ArrayList<>();
        if (all.getFirst().first() > first) {
            damage.add(new Damage(first, all.getFirst().first() - 1, "no file in " + disk.place() + " has them"));
        }
        all.forEach(segment ->
                segment.damage().stream().filter(d -> d.last() >= first).forEach(damage::add));
        return damage;
    }
}
