package network.mycelium.telemetry.provider.collect;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringTokenizer;

/// Reads files of `/proc` and `/sys`. Each may be absent, forbidden, or fail while its device sleeps; it is then empty.
final class KernelFiles {
    private static final System.Logger LOG = System.getLogger(KernelFiles.class.getName());
    private static final int MAX_BYTES = 4 << 20;

    private KernelFiles() {}

    static String text(Path file) {
        if (!file.toFile().canRead()) {
            return "";
        }
        // These files do not report their size, and `readAllBytes` would allocate 8 KiB or more for each number.
        try (var in = new FileInputStream(file.toFile())) {
            byte[] bytes = new byte[256];
            int size = 0;
            for (int read = 0; read >= 0 && size < MAX_BYTES; read = in.read(bytes, size, bytes.length - size)) {
                size += read;
                bytes = size == bytes.length ? Arrays.copyOf(bytes, 4 * size) : bytes;
            }
            return new String(bytes, 0, size, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            LOG.log(Level.TRACE, "cannot read {0}: {1}", file, e.getMessage());
            return "";
        }
    }

    /// The words of each line that has any. A colon separates words too.
    static List<List<String>> rows(Path file) {
        return text(file)
                .lines()
                .map(line -> words(line, " \t:"))
                .filter(row -> !row.isEmpty())
                .toList();
    }

    static List<String> words(String line, String separators) {
        List<String> words = new ArrayList<>();
        for (var tokens = new StringTokenizer(line, separators); tokens.hasMoreTokens(); ) {
            words.add(tokens.nextToken());
        }
        return words;
    }

    /// The number in a file; NaN if there is none.
    static double number(Path file) {
        return number(text(file));
    }

    /// A word of a row as a number; NaN if there is none.
    static double number(List<String> row, int index) {
        return index < row.size() ? number(row.get(index)) : Double.NaN;
    }

    static double number(String text) {
        try {
            return text.isEmpty() ? Double.NaN : Double.parseDouble(text);
        } catch (NumberFormatException e) {
            LOG.log(Level.TRACE, "expected a number: {0}", text);
            return Double.NaN;
        }
    }

    /// The sorted names in a directory that begin with a prefix.
    static List<String> names(Path directory, String prefix) {
        String[] names = directory.toFile().list((_, name) -> name.startsWith(prefix));
        return names == null ? List.of() : Arrays.stream(names).sorted().toList();
    }
}
