package network.mycelium.repository.delta;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// Jars in memory.
public final class TestJars {
    /// In place of a level: no compression.
    public static final int STORED = -1;

    private TestJars() {}

    /// Entries of random words, which compress about as well as classes.
    public static Map<String, byte[]> entries(Random random, int count, int bytes) {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            var text = new StringBuilder();
            while (text.length() < bytes) {
                text.append(Integer.toString(random.nextInt(50_000), 36)).append(" java/lang/");
            }
            entries.put("example/Class" + i + ".class", text.toString().getBytes(StandardCharsets.US_ASCII));
        }
        return entries;
    }

    /// The same with some bytes inserted in the middle of the second entry.
    public static Map<String, byte[]> changed(Map<String, byte[]> entries) {
        Map<String, byte[]> changed = new LinkedHashMap<>(entries);
        changed.compute("example/Class1.class", (_, bytes) -> {
            String text = new String(bytes, StandardCharsets.US_ASCII);
            return new StringBuilder(text)
                    .insert(text.length() / 2, "a new method")
                    .toString()
                    .getBytes(StandardCharsets.US_ASCII);
        });
        return changed;
    }

    public static byte[] zip(Map<String, byte[]> entries, int level) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ZipOutputStream(bytes)) {
            out.setLevel(level);
            for (var file : entries.entrySet()) {
                var entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                if (level == STORED) {
                    var crc = new CRC32();
                    crc.update(file.getValue());
                    entry.setMethod(ZipEntry.STORED);
                    entry.setSize(file.getValue().length);
                    entry.setCrc(crc.getValue());
                }
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static Map<String, byte[]> unzip(byte[] zip) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (var in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry; (entry = in.getNextEntry()) != null; ) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        return entries;
    }
}
