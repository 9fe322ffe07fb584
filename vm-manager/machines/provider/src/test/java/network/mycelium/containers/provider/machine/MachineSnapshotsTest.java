package network.mycelium.containers.provider.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.Snapshot;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineSnapshotsTest {
    private static final long MEBIBYTE = 1 << 20;

    @TempDir
    Path home;

    private long limit = 100 * MEBIBYTE;
    private final MachineSnapshots snapshots = new MachineSnapshots(Path.of("/nowhere"), () -> limit);

    private MachineSnapshots here() {
        return new MachineSnapshots(home, () -> limit);
    }

    /// As a machine of 60 MiB leaves it.
    private static Snapshot take(Path folder) throws IOException {
        Files.createDirectory(folder);
        var spec = new MachineSpec("web", "debian", 60 * MEBIBYTE, 1, "", Optional.empty());
        Files.write(
                folder.resolve("description"),
                Description.of(spec, new Qemu(Qemu.PROGRAM, "pc-i440fx-7.2", "tcg"))
                        .bytes());
        Files.writeString(
                folder.resolve("about"),
                "{\"taken\":\"2026-12-24T12:00:00Z\",\"bytes\":%d,\"pauseMillis\":20}".formatted(60 * MEBIBYTE),
                StandardCharsets.UTF_8);
        return Snapshot.read(folder);
    }

    @Test
    void all_of_them_take_so_much_at_most() throws IOException {
        Snapshot first = here().take("web", "one", 60 * MEBIBYTE, MachineSnapshotsTest::take);
        assertThat(here().of("web")).containsExactly(first);
        assertThat(here().of("web", "one")).isEqualTo(first);
        assertThatIOException()
                .isThrownBy(() -> here().take("db", "one", 60 * MEBIBYTE, MachineSnapshotsTest::take))
                .withMessageContaining("it may take 60 MiB, and snapshots take 60 of 100 MiB");
        here().delete("web", "one");
        assertThat(here().of("web")).isEmpty();
        here().take("db", "one", 60 * MEBIBYTE, MachineSnapshotsTest::take);
    }

    @Test
    void the_disk_is_not_filled() {
        limit = Long.MAX_VALUE;
        assertThatIOException()
                .isThrownBy(() -> here().take("web", "one", Long.MAX_VALUE >> 8, MachineSnapshotsTest::take))
                .withMessageContaining("stay free");
    }

    @Test
    void half_a_snapshot_is_none_and_goes_with_the_next_one() throws IOException {
        Path half = Files.createDirectories(home.resolve("web/snapshots/one.unfinished"));
        take(half.resolve("whole"));
        assertThat(here().of("web")).isEmpty();
        assertThatIOException().isThrownBy(() -> here().of("web", "one")).withMessageContaining("no snapshot one");
        here().take("web", "two", 1, MachineSnapshotsTest::take);
        assertThat(half).doesNotExist();
    }

    @Test
    void a_damaged_one_is_left_out_and_can_be_deleted() throws IOException {
        here().take("web", "one", 1, MachineSnapshotsTest::take);
        Files.writeString(home.resolve("web/snapshots/one/about"), "{}");
        assertThat(here().of("web")).isEmpty();
        assertThatIOException().isThrownBy(() -> here().of("web", "one")).withMessageContaining("is not a snapshot");
        here().delete("web", "one");
        assertThat(home.resolve("web/snapshots")).isEmptyDirectory();
    }

    @Test
    void a_name_is_no_path() {
        for (String name : new String[] {"..", "a/b", "", ".hidden", "one.unfinished", "x".repeat(64)}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> snapshots.delete("web", name))
                    .withMessageContaining("1 to 63 letters");
        }
    }
}
