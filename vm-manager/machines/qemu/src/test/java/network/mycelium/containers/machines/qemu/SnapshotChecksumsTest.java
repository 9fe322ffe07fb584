package network.mycelium.containers.machines.qemu;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotChecksumsTest {
    private static final List<String> FILES = List.of("memory", "devices", "disk/written", "disk/map");

    @TempDir
    Path directory;

    private void assertRefused(String name) {
        String why = assertThrows(IOException.class, () -> SnapshotChecksums.verify(directory))
                .getMessage();
        assertTrue(why.contains("its file " + name), why);
    }

    @Test
    void a_file_that_was_changed_cut_or_lost_is_named() throws IOException {
        Files.createDirectory(directory.resolve("disk"));
        for (String name : FILES) {
            Files.writeString(directory.resolve(name), "content");
        }
        SnapshotChecksums.verify(directory);
        SnapshotChecksums.write(directory);
        for (String name : FILES) {
            for (String damaged : List.of("cOntent", "cont")) {
                Files.writeString(directory.resolve(name), damaged);
                assertRefused(name);
            }
            Files.delete(directory.resolve(name));
            assertRefused(name);
            Files.writeString(directory.resolve(name), "content");
            SnapshotChecksums.verify(directory);
        }
    }
}
