package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import network.mycelium.files.AtomicFiles;

/// Detects damage in the files of a VM's snapshot. A guest that resumed from one would not notice it. The files are
/// large and mostly holes, so the checksum is CRC-32C, which CPUs compute as fast as they read.
final class SnapshotChecksums {
    private static final String FILE = "checksums";

    private SnapshotChecksums() {}

    static void write(Path directory) throws IOException {
        AtomicFiles.write(directory.resolve(FILE), String.join("\n", lines(directory)) + "\n");
    }

    /// A snapshot of an earlier release has no checksums, and passes.
    static void verify(Path directory) throws IOException {
        if (!Files.exists(directory.resolve(FILE))) {
            return;
        }
        List<String> present = lines(directory);
        for (String line : Files.readAllLines(directory.resolve(FILE), StandardCharsets.ISO_8859_1)) {
            if (!present.contains(line)) {
                throw new IOException("the snapshot is damaged: its file %s does not match its checksum"
                        .formatted(line.substring(line.lastIndexOf(' ') + 1)));
            }
        }
    }

    private static List<String> lines(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        byte[] buffer = new byte[1 << 18];
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
                var checksum = new CRC32C();
                try (InputStream in = Files.newInputStream(file)) {
                    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                        checksum.update(buffer, 0, count);
                    }
                }
                lines.add("%08x %d %s".formatted(checksum.getValue(), Files.size(file), directory.relativize(file)));
            }
        }
        return lines;
    }
}
