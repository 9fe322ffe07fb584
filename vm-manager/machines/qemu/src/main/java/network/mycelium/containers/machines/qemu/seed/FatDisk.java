package network.mycelium.containers.machines.qemu.seed;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Writes a disk of 1 MiB with a few files in the file system FAT12, which every system reads. The same files make the
/// same bytes.
final class FatDisk {
    private static final int SECTOR = 512;
    private static final int SECTORS = 2048;
    private static final int TABLE_SECTORS = 6;
    private static final int ENTRY = 32;
    private static final int ROOT_ENTRIES = 112;
    private static final int ROOT = 1 + 2 * TABLE_SECTORS;
    private static final int DATA = ROOT + ROOT_ENTRIES * ENTRY / SECTOR;
    private static final int LAST = 0xFFF;
    private static final int LETTERS = 13;
    /// Where the letters of a long name stand in an entry.
    private static final int[] PLACES = {1, 3, 5, 7, 9, 14, 16, 18, 20, 22, 24, 28, 30};

    private final ByteBuffer disk = ByteBuffer.allocate(SECTORS * SECTOR).order(ByteOrder.LITTLE_ENDIAN);
    private int entry = ROOT * SECTOR;
    private int cluster = 2;

    private FatDisk() {}

    /// @param label 11 letters at most
    /// @param files in their order; names of ASCII
    /// @throws IllegalArgumentException if they do not fit
    static byte[] of(String label, Map<String, byte[]> files) {
        var made = new FatDisk();
        made.header(label);
        made.link(0, 0xFF8);
        made.link(1, LAST);
        made.entry(padded(label), 0x08, 0, 0);
        int number = 0;
        for (var file : files.entrySet()) {
            made.file(file.getKey(), padded("FILE~" + ++number), file.getValue());
        }
        made.disk.put((1 + TABLE_SECTORS) * SECTOR, made.disk.array(), SECTOR, TABLE_SECTORS * SECTOR);
        return made.disk.array();
    }

    private void header(String label) {
        disk.put(0, new byte[] {(byte) 0xEB, 0x3C, (byte) 0x90}).put(3, ascii("MYCELIUM"));
        disk.putShort(11, (short) SECTOR)
                .put(13, (byte) 1)
                .putShort(14, (short) 1)
                .put(16, (byte) 2);
        disk.putShort(17, (short) ROOT_ENTRIES).putShort(19, (short) SECTORS).put(21, (byte) 0xF8);
        disk.putShort(22, (short) TABLE_SECTORS).putShort(24, (short) 32).putShort(26, (short) 2);
        disk.put(36, (byte) 0x80).put(38, (byte) 0x29).putInt(39, 1);
        disk.put(43, padded(label)).put(54, ascii("FAT12   ")).putShort(510, (short) 0xAA55);
    }

    private void file(String name, byte[] shortName, byte[] content) {
        int parts = (name.length() + LETTERS) / LETTERS;
        for (int part = parts; part > 0; part--) {
            longName(name, part, part == parts, sum(shortName));
        }
        int clusters = (content.length + SECTOR - 1) / SECTOR;
        if (DATA + cluster - 2 + clusters > SECTORS) {
            throw new IllegalArgumentException(name + " does not fit onto a disk of 1 MiB");
        }
        entry(shortName, 0x20, clusters == 0 ? 0 : cluster, content.length);
        disk.put((DATA + cluster - 2) * SECTOR, content);
        for (int i = 1; i <= clusters; i++, cluster++) {
            link(cluster, i == clusters ? LAST : cluster + 1);
        }
    }

    private void entry(byte[] shortName, int kind, int first, int length) {
        disk.put(entry, shortName).put(entry + 11, (byte) kind);
        disk.putShort(entry + 26, (short) first).putInt(entry + 28, length);
        entry += ENTRY;
    }

    private void longName(String name, int part, boolean last, byte sum) {
        disk.put(entry, (byte) (last ? part | 0x40 : part))
                .put(entry + 11, (byte) 0x0F)
                .put(entry + 13, sum);
        for (int i = 0; i < LETTERS; i++) {
            int at = (part - 1) * LETTERS + i;
            int letter = at < name.length() ? name.charAt(at) : at == name.length() ? 0 : 0xFFFF;
            disk.putShort(entry + PLACES[i], (short) letter);
        }
        entry += ENTRY;
    }

    private static byte sum(byte[] shortName) {
        int sum = 0;
        for (byte letter : shortName) {
            sum = ((sum & 1) << 7) + (sum >> 1) + letter & 0xFF;
        }
        return (byte) sum;
    }

    /// Entries of the table have 12 bits, two in three bytes.
    private void link(int from, int to) {
        int at = SECTOR + from * 3 / 2;
        int both = disk.getShort(at) & 0xFFFF;
        disk.putShort(at, (short) (from % 2 == 0 ? both & 0xF000 | to : both & 0x000F | to << 4));
    }

    private static byte[] padded(String name) {
        return ascii((name + " ".repeat(11)).substring(0, 11));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
