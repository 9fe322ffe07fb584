package network.mycelium.spores.provider.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import network.mycelium.spores.KeyValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedKeysTest {
    @Test
    void a_restore_notes_the_revisions_that_the_backup_file_has(@TempDir Path home) throws IOException {
        Path file = home.resolve("backup");
        new Backup(9, List.of(new KeyValue("a/b\n1 c", new byte[1], 3, 7, 0))).write(file);
        new SavedKeys(home.resolve(SavedKeys.DIRECTORY)).restored(Backup.read(file), Instant.EPOCH, 20);
        assertThat(home.resolve("state/spores/restored-revisions"))
                .hasContent("20 1970-01-01T00:00:00Z\n7 a%2Fb%0A1+c\n");
    }
}
