package network.mycelium.repository.delta.jar;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.ZipEntry;

/// Locates the compressed entries of a zip file. What it cannot locate is compared as plain bytes.
final class ZipEntries {
    private static final int END = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int CENTRAL = 0x02014b50;
    private static final int CENTRAL_BYTES = 46;
    private static final int LOCAL = 0x04034b50;
    private static final int LOCAL_BYTES = 30;

    /// The deflate stream of one entry.
    record Entry(int offset, int length, int crc) {
        /// Equal for entries with the same content and compression.
        long fingerprint() {
            return (long) crc << 32 | length;
        }

        ByteBuffer in(ByteBuffer zip) {
            return zip.slice(offset, length);
        }
    }

    private ZipEntries() {}

    /// In the order of the file, and without overlaps.
    static List<Entry> deflated(ByteBuffer file) {
        ByteBuffer zip = file.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        List<Entry> entries = new ArrayList<>();
        for (int at = directory(zip); has(zip, at, CENTRAL_BYTES, CENTRAL); ) {
            int local = zip.getInt(at + 42);
            int length = zip.getInt(at + 20);
            if (zip.getChar(at + 10) == ZipEntry.DEFLATED && has(zip, local, LOCAL_BYTES, LOCAL)) {
                int offset = local + LOCAL_BYTES + zip.getChar(local + 26) + zip.getChar(local + 28);
                if (length > 0 && length <= zip.limit() - offset) {
                    entries.add(new Entry(offset, length, zip.getInt(at + 16)));
                }
            }
            at += CENTRAL_BYTES + zip.getChar(at + 28) + zip.getChar(at + 30) + zip.getChar(at + 32);
        }
        entries.sort(Comparator.comparingInt(Entry::offset));
        List<Entry> apart = new ArrayList<>();
        for (Entry entry : entries) {
            if (apart.isEmpty()
                    || entry.offset()
                            >= apart.getLast().offset() + apart.getLast().length()) {
                apart.add(entry);
            }
        }
        return apart;
    }

    /// The offset of the central directory, or -1.
    private static int directory(ByteBuffer zip) {
        int last = zip.limit() - END_BYTES;
        for (int at = last; at >= Math.max(0, last - 0xffff); at--) {
            if (zip.getInt(at) == END) {
                return zip.getInt(at + 16);
            }
        }
        return -1;
    }

    private static boolean has(ByteBuffer zip, int at, int length, int signature) {
        return at >= 0 && at <= zip.limit() - length && zip.getInt(at) == signature;
    }
}
