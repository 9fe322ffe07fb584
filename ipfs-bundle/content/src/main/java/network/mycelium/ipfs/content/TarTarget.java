package network.mycelium.ipfs.content;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;

/// Writes a tree as a tar archive (POSIX.1-2001, pax). What does not fit into the old fields stands in a header before
/// the entry. One thread at a time.
final class TarTarget implements TreeTarget {
    private static final int BLOCK = 512;
    private static final int MAX_NAME = 100;
    /// Eleven octal digits.
    private static final long MAX_NUMBER = (1L << 33) - 1;
    /// Where no time was kept. Some programs warn of 0.
    private static final long NO_TIME = 1;

    private final OutputStream out;

    TarTarget(OutputStream out) {
        this.out = out;
    }

    @Override
    public void directory(String path, Stat stat) throws IOException {
        // Without a slash at the end: Kubo's command line takes the first name as it stands.
        entry('5', path, "", stat, 0, 0755);
    }

    @Override
    public void file(String path, Stat stat, Reading reading) throws IOException {
        entry('0', path, "", stat, stat.size(), 0644);
        reading.read(stat.cid(), 0, stat.size(), out);
        pad(stat.size());
    }

    @Override
    public void symlink(String path, Stat stat, String target) throws IOException {
        entry('2', path, target, stat, 0, 0777);
    }

    /// Ends the archive. The caller closes the stream.
    void finish() throws IOException {
        out.write(new byte[2 * BLOCK]);
    }

    private void entry(char type, String name, String link, Stat stat, long size, int mode) throws IOException {
        long time = stat.modified().map(Time::seconds).orElse(NO_TIME);
        Map<String, String> more = new LinkedHashMap<>();
        if (!fits(name)) {
            more.put("path", name);
        }
        if (!fits(link)) {
            more.put("linkpath", link);
        }
        if (size > MAX_NUMBER) {
            more.put("size", Long.toString(size));
        }
        if (time < 0 || time > MAX_NUMBER) {
            more.put("mtime", Long.toString(time));
        }
        if (!more.isEmpty()) {
            byte[] records = records(more);
            header('x', "pax", "", records.length, 0644, NO_TIME);
            out.write(records);
            pad(records.length);
        }
        header(type, name, link, size, stat.mode().orElse(mode) & 0777, time);
    }

    private static boolean fits(String text) {
        return text.length() <= MAX_NAME && text.chars().allMatch(c -> c >= ' ' && c < 127);
    }

    /// Each with its own length in front, which counts its own digits.
    private static byte[] records(Map<String, String> values) {
        var all = new ByteArrayOutputStream();
        values.forEach((key, value) -> {
            byte[] rest = NameBytes.encode(" %s=%s\n".formatted(key, value));
            int length = rest.length;
            while (rest.length + Integer.toString(length).length() != length) {
                length = rest.length + Integer.toString(length).length();
            }
            all.writeBytes(Integer.toString(length).getBytes(US_ASCII));
            all.writeBytes(rest);
        });
        return all.toByteArray();
    }

    private void header(char type, String name, String link, long size, int mode, long time) throws IOException {
        byte[] header = new byte[BLOCK];
        put(header, 0, MAX_NAME, name);
        number(header, 100, 8, mode);
        number(header, 108, 8, 0);
        number(header, 116, 8, 0);
        number(header, 124, 12, size > MAX_NUMBER ? 0 : size);
        number(header, 136, 12, time < 0 || time > MAX_NUMBER ? 0 : time);
        put(header, 148, 8, "        ");
        header[156] = (byte) type;
        put(header, 157, MAX_NAME, link);
        put(header, 257, 8, "ustar\00000");
        int sum = 0;
        for (byte one : header) {
            sum += one & 0xff;
        }
        put(header, 148, 8, "%06o\0 ".formatted(sum));
        out.write(header);
    }

    private static void put(byte[] header, int at, int size, String text) {
        byte[] bytes = NameBytes.encode(text);
        System.arraycopy(bytes, 0, header, at, Math.min(size, bytes.length));
    }

    private static void number(byte[] header, int at, int size, long value) {
        put(header, at, size, ("%0" + (size - 1) + "o").formatted(value));
    }

    private void pad(long size) throws IOException {
        out.write(new byte[(int) (-size & BLOCK - 1)]);
    }
}
