import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.internal.jimage.decompressor.CompressIndexes;
import jdk.internal.jimage.decompressor.StringSharingDecompressor;
import jdk.internal.jimage.decompressor.StringSharingDecompressorFactory;
import jdk.tools.jlink.internal.ResourcePoolManager;
import jdk.tools.jlink.internal.StringTable;
import jdk.tools.jlink.plugin.ResourcePool;
import jdk.tools.jlink.plugin.ResourcePoolEntry;

/// Moves the strings that many classes have in their constant pools to the string table of the runtime image. The
/// format is that of `jlink --compress 1`, which moves every string and cannot be combined with zip on the command
/// line.
/// A rare string is smaller in its zipped class than in the table.
final class SharedStrings {
    private static final int MIN_CLASSES = 5;
    private static final int MIN_LENGTH = 5;
    private static final int POOL_COUNT = 8;
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int[] SIZES = StringSharingDecompressor.getSizes();

    /// A string constant, whose tag is at `start`. Each char of the text is one byte.
    private record Constant(int start, int end, String text) {}

    private final ResourcePool pool;
    private final StringTable table;
    private final Map<String, Integer> offsets = new HashMap<>();

    SharedStrings(ResourcePool pool, Iterable<byte[]> classFiles) {
        this.pool = pool;
        this.table = ((ResourcePoolManager.ResourcePoolImpl) pool).getStringTable();
        Map<String, Integer> counts = new HashMap<>();
        for (byte[] classFile : classFiles) {
            strings(classFile).forEach(constant -> counts.merge(constant.text(), 1, Integer::sum));
        }
        // The most frequent strings get the shortest offsets.
        counts.keySet().stream()
                .filter(text -> counts.get(text) >= MIN_CLASSES && text.length() >= MIN_LENGTH)
                .filter(text -> text.chars().allMatch(c -> c >= ' ' && c <= '~'))
                .sorted(Comparator.<String, Integer>comparing(counts::get)
                        .reversed()
                        .thenComparing(text -> text))
                .forEach(text -> offsets.put(text, table.addString(text)));
    }

    ResourcePoolEntry share(ResourcePoolEntry entry) {
        byte[] classFile = entry.contentBytes();
        var shared = new ByteArrayOutputStream();
        int copied = 0;
        for (Constant constant : strings(classFile)) {
            Integer offset = offsets.get(constant.text());
            if (offset != null) {
                shared.write(classFile, copied, constant.start() - copied);
                shared.write(StringSharingDecompressor.EXTERNALIZED_STRING);
                shared.writeBytes(CompressIndexes.compress(offset));
                copied = constant.end();
            }
        }
        if (copied == 0) {
            return entry;
        }
        shared.write(classFile, copied, classFile.length - copied);
        return ResourcePoolManager.newCompressedResource(
                entry,
                ByteBuffer.wrap(shared.toByteArray()),
                StringSharingDecompressorFactory.NAME,
                table,
                pool.byteOrder());
    }

    /// Empty for a class with a kind of constant that the decompressor does not know.
    private static List<Constant> strings(byte[] classFile) {
        ByteBuffer bytes = ByteBuffer.wrap(classFile).position(POOL_COUNT);
        List<Constant> strings = new ArrayList<>();
        for (int left = bytes.getChar() - 1; left > 0; left--) {
            int start = bytes.position();
            int tag = bytes.get();
            int size = tag == UTF8 ? bytes.getChar() : SIZES[tag];
            int end = bytes.position() + size;
            if (tag == UTF8) {
                strings.add(
                        new Constant(start, end, new String(classFile, end - size, size, StandardCharsets.ISO_8859_1)));
            } else if (size == 0) {
                return List.of();
            } else if (tag == LONG || tag == DOUBLE) {
                left--;
            }
            bytes.position(end);
        }
        return strings;
    }
}
