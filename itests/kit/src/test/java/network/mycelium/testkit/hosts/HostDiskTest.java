package network.mycelium.testkit.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HostDiskTest {
    @TempDir
    Path temp;

    private Laboratory laboratory;
    private HostDisk disk;
    private Path home;

    @BeforeEach
    void mount() throws IOException {
        Optional<String> missing = Laboratory.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        assumeTrue(HostDisk.isAvailable(), "xfs_io is missing; scripts/test-needs installs it");
        laboratory = new Laboratory(temp, 1);
        home = temp.resolve("disk/node");
        disk = new HostDisk(laboratory.host(0), temp.resolve("image"), home);
    }

    @AfterEach
    void close() throws IOException {
        if (laboratory != null) {
            laboratory.close();
        }
    }

    private void writeSynced(String name, String text) throws IOException {
        Files.writeString(home.resolve(name), text, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
    }

    private void cutPower() throws IOException {
        disk.crash();
        laboratory.host(0).reboot();
        disk.mount();
    }

    @Test
    void a_power_cut_loses_the_unsynced_writes_and_the_firewall_rules() throws IOException {
        laboratory.host(0).run("nft", "add table inet own");
        writeSynced("file", "old");
        Files.writeString(home.resolve("file"), "new", StandardOpenOption.WRITE);

        cutPower();

        assertThat(home.resolve("file")).hasContent("old");
        assertThat(laboratory.host(0).run("nft", "list", "tables")).isEmpty();
    }

    @Test
    void it_returns_to_a_snapshot_or_is_replaced() throws IOException {
        writeSynced("file", "old");
        disk.snapshot();
        writeSynced("file", "new");
        cutPower();

        disk.rollBack();
        assertThat(home.resolve("file")).hasContent("old");

        disk.replace();
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void a_full_disk_refuses_writes_until_it_is_freed() throws IOException {
        String text = "x".repeat(100_000);
        disk.fill();
        assertThatIOException().isThrownBy(() -> writeSynced("file", text)).withMessageContaining("No space left");

        disk.free();
        writeSynced("file", text);
    }
}
