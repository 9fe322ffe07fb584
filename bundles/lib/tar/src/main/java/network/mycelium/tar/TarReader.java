package network.mycelium.tar;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.tar.TarEntry.Type;

/// Reads a tar archive entry by entry: POSIX.1-2001 (pax), and GNU's long names. Headers are bounded before they are
/// read. Threading: one thread at a time.
public final class TarReader {
    private static final int BLOCK = 512;
    /// Of one header that stands before an entry: names and extended attributes.
    private static final int MAX_HEADER = 1 << 20;
    private static final int MAX_PATH = 4096;
    private static final int SECOND = 1_000_000_000;
    private static final String ATTRIBUTE = "SCHILY.xattr.";

    private final InputStream in;
    private final byte[] header = new byte[BLOCK];
    private final Map<String, byte[]> global = new HashMap<>();
    private long left;
    private int padding;
    private boolean begun;

    /// @param in read through a buffer; the caller closes it
    public TarReader(InputStream in) {
        this.in = in;
    }

    /// The next entry; what was left of the one before is skipped.
    ///
    /// @return null at the end
    /// @throws TarException if the archive is damaged
    public TarEntry next() throws IOException {
        skipRest();
        Map<String, byte[]> more = new LinkedHashMap<>(global);
        for (int before = 0; ; before++) {
            if (!readHeader()) {
                return null;
            }
            if (before > 8) {
                throw new TarException("The archive has more than 8 headers before one entry.");
            }
            long size = number(124, 12);
            char type = (char) header[156];
            switch (type) {
                case 'x' -> pax(block(size), more);
                case 'g' -> {
                    pax(block(size), global);
                    more.putAll(global);
                }
                case 'L' -> more.put("path", untilZero(block(size)));
                case 'K' -> more.put("linkpath", untilZero(block(size)));
                default -> {
                    return entry(type, size, more);
                }
            }
        }
    }

    /// The bytes of the entry that was read last.
    public InputStream content() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return TarReader.this.read(buffer, offset, length);
            }
        };
    }

    /// The same, into a buffer.
    ///
    /// @return how many there were, or -1 at their end
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (left == 0) {
            return -1;
        }
        int n = in.read(buffer, offset, (int) Math.min(length, left));
        if (n < 0) {
            throw new TarException("The archive is cut off.");
        }
        left -= n;
        return n;
    }

    private TarEntry entry(char type, long size, Map<String, byte[]> more) throws IOException {
        for (String name : more.keySet()) {
            if (name.startsWith("GNU.sparse.")) {
                throw sparse();
            }
        }
        Type what = switch (type) {
            case '0', 0, '7' -> Type.FILE;
            case '1' -> Type.HARD_LINK;
            case '2' -> Type.SYMLINK;
            case '3' -> Type.CHARACTER_DEVICE;
            case '4' -> Type.BLOCK_DEVICE;
            case '5' -> Type.FOLDER;
            case '6' -> Type.PIPE;
            case 'S' -> throw sparse();
            default -> throw new TarException("The archive has an entry of the unknown type " + (int) type + ".");
        };
        String name = more.containsKey("path") ? path(more.get("path")) : name();
        String link = path(more.containsKey("linkpath") ? more.get("linkpath") : field(157, 100));
        long length = what == Type.FILE ? number(more, "size", size) : 0;
        if (length < 0) {
            throw new TarException("The archive has a file of a size below 0.");
        }
        left = length;
        padding = (int) (-length & BLOCK - 1);
        long modified = number(more, "mtime", number(136, 12));
        int nanos = nanos(more.get("mtime"));
        boolean isBefore = nanos > 0 && more.get("mtime")[0] == '-';
        Map<String, byte[]> attributes = new LinkedHashMap<>();
        more.forEach((key, value) -> {
            if (key.startsWith(ATTRIBUTE)) {
                attributes.put(key.substring(ATTRIBUTE.length()), value);
            }
        });
        return new TarEntry(
                // Archives older than POSIX have directories as files whose names end so.
                what == Type.FILE && name.endsWith("/") ? Type.FOLDER : what,
                name,
                link,
                length,
                (int) number(100, 8) & 07777,
                id(number(more, "uid", number(108, 8))),
                id(number(more, "gid", number(116, 8))),
                isBefore ? modified - 1 : modified,
                isBefore ? SECOND - nanos : nanos,
                attributes);
    }

    private static TarException sparse() {
        return new TarException("The archive has a file with holes in GNU's own form. Pack it without --sparse.");
    }

    private static int id(long value) throws TarException {
        if (value < 0 || value > 0xffff_fffeL) {
            throw new TarException("The archive has a file whose owner has the impossible number %d.".formatted(value));
        }
        return (int) value;
    }

    private String name() throws TarException {
        String name = path(field(0, 100));
        // GNU's own form has times where POSIX has the name's beginning.
        boolean posix = header[257] == 'u' && header[262] == 0;
        byte[] prefix = posix ? field(345, 155) : new byte[0];
        return prefix.length == 0 ? name : path(prefix) + "/" + name;
    }

    private static String path(byte[] bytes) throws TarException {
        if (bytes.length > MAX_PATH) {
            throw new TarException("The archive has a name of more than %d bytes.".formatted(MAX_PATH));
        }
        var name = new String(bytes, UTF_8);
        if (name.indexOf(0) >= 0) {
            throw new TarException("The archive has a name with a zero in it.");
        }
        return name;
    }

    private byte[] block(long size) throws IOException {
        if (size < 0 || size > MAX_HEADER) {
            throw new TarException(
                    "The archive has a header of %d bytes, at most %d are read.".formatted(size, MAX_HEADER));
        }
        byte[] block = in.readNBytes((int) size);
        if (block.length < size) {
            throw new TarException("The archive is cut off.");
        }
        in.skipNBytes(-size & BLOCK - 1);
        return block;
    }

    /// Records of the form `length name=value\n`.
    private static void pax(byte[] records, Map<String, byte[]> into) throws TarException {
        int at = 0;
        while (at < records.length) {
            int length = 0;
            int p = at;
            while (p < records.length && records[p] >= '0' && records[p] <= '9' && length < MAX_HEADER) {
                length = length * 10 + records[p++] - '0';
            }
            int end = at + length;
            int equals = p + 1;
            if (p == at || length > MAX_HEADER || end > records.length || end <= p || records[p] != ' ') {
                throw new TarException("The archive has a damaged pax header.");
            }
            while (equals < end && records[equals] != '=') {
                equals++;
            }
            if (equals >= end || records[end - 1] != '\n') {
                throw new TarException("The archive has a damaged pax header.");
            }
            var name = new String(records, p + 1, equals - p - 1, UTF_8);
            if (equals + 1 == end - 1) {
                into.remove(name);
            } else {
                into.put(name, Arrays.copyOfRange(records, equals + 1, end - 1));
            }
            at = end;
        }
    }

    private static long number(Map<String, byte[]> more, String name, long otherwise) throws TarException {
        byte[] value = more.get(name);
        if (value == null) {
            return otherwise;
        }
        var text = new String(value, UTF_8);
        // Times have fractions.
        if (!text.matches("-?[0-9]{1,18}(\\.[0-9]*)?")) {
            throw new TarException("The archive has a pax header with a wrong %s.".formatted(name));
        }
        int point = text.indexOf('.');
        return Long.parseLong(point < 0 ? text : text.substring(0, point));
    }

    /// The fraction of a time in a pax header, as far as it is known to be a number.
    private static int nanos(byte[] time) {
        String text = time == null ? "" : new String(time, UTF_8);
        int point = text.indexOf('.');
        return point < 0 ? 0 : Integer.parseInt((text.substring(point + 1) + "000000000").substring(0, 9));
    }

    /// @return false at the end, which is a block of zeros, or none
    private boolean readHeader() throws IOException {
        int n = in.readNBytes(header, 0, BLOCK);
        if (n == 0) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            sum += i >= 148 && i < 156 ? ' ' : header[i] & 0xff;
        }
        if (n == BLOCK && sum == 8 * ' ') {
            return false;
        }
        if (n < BLOCK && begun) {
            throw new TarException("The archive is cut off.");
        }
        if (n < BLOCK || !hasSum(sum)) {
            throw new TarException(
                    begun
                            ? "The archive has a damaged header: its sum is wrong."
                            : "This is no tar archive. If it is compressed, unpack it by gunzip, unxz or unzstd first.");
        }
        begun = true;
        return true;
    }

    private boolean hasSum(int sum) {
        try {
            return number(148, 8) == sum;
        } catch (TarException e) {
            // It has no number there.
            return false;
        }
    }

    /// Octal digits, or a binary number after a set first bit.
    private long number(int offset, int length) throws TarException {
        long value = 0;
        if ((header[offset] & 0x80) != 0) {
            value = header[offset] == (byte) 0xff ? -1 : header[offset] & 0x7f;
            for (int i = offset + 1; i < offset + length; i++) {
                if (value > Long.MAX_VALUE >> 8 || value < Long.MIN_VALUE >> 8) {
                    throw new TarException("The archive has a number that is too large.");
                }
                value = value << 8 | header[i] & 0xff;
            }
            return value;
        }
        for (byte b : new String(field(offset, length), UTF_8).strip().getBytes(UTF_8)) {
            if (b < '0' || b > '7') {
                throw new TarException("The archive has a header with a wrong number.");
            }
            value = value << 3 | b - '0';
        }
        return value;
    }

    private byte[] field(int offset, int length) {
        return untilZero(Arrays.copyOfRange(header, offset, offset + length));
    }

    private static byte[] untilZero(byte[] bytes) {
        int end = 0;
        while (end < bytes.length && bytes[end] != 0) {
            end++;
        }
        return Arrays.copyOf(bytes, end);
    }

    private void skipRest() throws IOException {
        try {
            in.skipNBytes(left);
            // `umoci insert` ends an archive right after the last file's content. Docker accepts that.
            if (padding > 0 && in.read() >= 0) {
                in.skipNBytes(padding - 1);
            }
        } catch (EOFException e) {
            throw new TarException("The archive is cut off.", e);
        }
        left = 0;
        padding = 0;
    }
}
