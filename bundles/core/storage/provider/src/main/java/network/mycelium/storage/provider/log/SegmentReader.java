package network.mycelium.storage.provider.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.provider.disk.DiskFile;

/// Finds and reads the records of one [LogSegment].
record SegmentReader(String name, DiskFile file, long salt, Positions positions) {
    /// Reads records, up to one that is damaged.
    ///
    /// @return how many bytes they have
    int read(long from, long until, int bytes, List<byte[]> into) throws IOException {
        int taken = 0;
        int at = offset(from);
        for (long index = from; index < until && (taken == 0 || taken < bytes); ) {
            LogFrame frame = frame(at);
            if (frame == null || frame.index() != index) {
                return refused(index, from, into, taken);
            }
            at += LogFrame.BYTES;
            if (frame.isMark()) {
                continue;
            }
            ByteBuffer record = ByteBuffer.allocate(frame.length());
            if (file.read(record, at) < frame.length() || LogFrame.crc(record.flip()) != frame.crc()) {
                return refused(index, from, into, taken);
            }
            into.add(record.array());
            taken += frame.length();
            at += frame.extent() - LogFrame.BYTES;
            index++;
        }
        return taken;
    }

    /// What is damaged is told only to who asks for it itself.
    private int refused(long index, long from, List<byte[]> before, int taken) {
        if (index == from && before.isEmpty()) {
            throw new DamagedException(
                    "Record %,d is damaged, in %s. Records before and behind it can be read by their index; have it again from where it came, or drop it with all behind it."
                            .formatted(index, name),
                    null);
        }
        return taken == 0 ? -1 : taken;
    }

    private LogFrame frame(int at) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(LogFrame.BYTES);
        file.read(bytes, at);
        return LogFrame.read(bytes.flip(), salt);
    }

    /// Where a record is, or the damage that it fell to.
    int offset(long index) throws IOException {
        Map.Entry<Long, Integer> known = positions.before(index);
        int at = known.getValue();
        long here = known.getKey();
        while (here < index) {
            LogFrame frame = frame(at);
            if (frame == null || frame.index() != here) {
                return at;
            }
            here += frame.isMark() ? 0 : 1;
            at += frame.extent();
        }
        return at;
    }
}
