package network.mycelium.federation.provider.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MoveJournalTest {
    private static final String FORMAT_1 = "080112033135531a067469636b657422002800303c3a0461636d6540004800";

    @Test
    void an_entry_has_the_bytes_of_format_1(@TempDir Path directory) throws IOException {
        var journal = new MoveJournal(directory.resolve("move"));
        var entry = new MoveJournal.Entry(
                PeerId.ofPublicKey(new byte[] {1}),
                new MoveJournal.Request("ticket", "", false, Duration.ofMinutes(1)),
                "acme",
                Optional.empty(),
                false);
        journal.write(entry);
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(journal.file()))).isEqualTo(FORMAT_1);
        assertThat(journal.read()).contains(entry);
    }
}
