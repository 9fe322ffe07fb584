package network.mycelium.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupReaderTest {
    private static final long ROOM = 1 << 20;

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void name() {
        file = folder.resolve("backup");
    }

    private void refused(Optional<char[]> passphrase, String message) {
        assertThatThrownBy(() -> new BackupReader(file, passphrase).check(ROOM))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void what_was_written_is_read(boolean locked) throws IOException {
        Optional<char[]> passphrase = locked ? Backups.SECRET : Backups.PLAIN;
        Manifest written = Backups.write(file, passphrase);
        assertThat(BackupReader.isLocked(file)).isEqualTo(locked);
        Map<String, byte[]> read = new HashMap<>();
        Manifest manifest =
                new BackupReader(file, passphrase).read(ROOM, (path, in) -> read.put(path, in.readAllBytes()));
        assertThat(manifest).isEqualTo(written);
        assertThat(manifest.made()).isEqualTo(Backups.MADE);
        assertThat(manifest.about()).containsEntry("network", "first");
        assertThat(read).containsOnlyKeys("state/node.key", "data/stores/x/log", "config/empty.conf");
        assertThat(read.get("data/stores/x/log")).isEqualTo(Backups.LONG);
        boolean isSeen = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains("state/node.key");
        assertThat(isSeen).isEqualTo(!locked);
    }

    @Test
    void another_passphrase_opens_nothing() throws IOException {
        Backups.write(file, Backups.SECRET);
        refused(Optional.of("wrong".toCharArray()), "Wrong passphrase");
        refused(Optional.empty(), "no passphrase was given");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void one_that_is_cut_off_anywhere_is_refused(boolean locked) throws IOException {
        Optional<char[]> passphrase = locked ? Backups.SECRET : Backups.PLAIN;
        Backups.write(file, passphrase);
        byte[] whole = Files.readAllBytes(file);
        // Also where a chunk ends. A plain one may lack its directory, which is not needed.
        int chunk = LockedFormat.MAGIC.length + LockedFormat.SALT + LockedFormat.SEALED;
        List<Integer> lengths =
                locked ? List.of(0, 20, chunk, whole.length - 1) : List.of(0, 3, 40, 70_000, whole.length - 800);
        for (int length : lengths) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> new BackupReader(file, passphrase).check(ROOM))
                    .as("%d of %d bytes", length, whole.length)
                    .isInstanceOf(BackupException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void a_bit_that_is_flipped_changes_no_file(boolean locked) throws IOException {
        Optional<char[]> passphrase = locked ? Backups.SECRET : Backups.PLAIN;
        Manifest written = Backups.write(file, passphrase);
        byte[] whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at += whole.length / (locked ? 3 : 200)) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 4;
            Files.write(file, flipped);
            try {
                // In a plain one there are bytes that nobody needs, such as times.
                assertThat(new BackupReader(file, passphrase).check(ROOM)).isEqualTo(written);
                assertThat(locked).as("byte %d", at).isFalse();
            } catch (BackupException e) {
                assertThat(e).hasMessageContaining(file.toString());
            }
        }
    }

    @Test
    void what_is_no_backup_is_told() throws IOException {
        Files.writeString(file, "Dear diary, today");
        refused(Backups.PLAIN, "is no backup of a node");
        Backups.zip(file, new byte[1], List.of("META-INF/MANIFEST.MF"));
        refused(Backups.PLAIN, "\"META-INF/MANIFEST.MF\" is no name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../outside",
                "state/../../outside",
                "/etc/passwd",
                "state/./x",
                "state//x",
                "state/",
                "state",
                "run/control",
                "state/a\\..\\b",
                "state/new\nline",
                "manifest/x"
            })
    void names_that_lead_out_of_a_home_are_refused(String name) throws IOException {
        Backups.zip(file, new byte[1], List.of(name));
        refused(Backups.PLAIN, "is no name of a file that a backup can have");
    }

    @Test
    void what_has_no_room_is_refused_as_soon_as_it_is_too_much() throws IOException {
        // A hundred MiB of zeros are a hundred KiB here.
        Backups.zip(file, new byte[100 << 20], List.of("data/zeros"));
        assertThat(Files.size(file)).isLessThan(1 << 20);
        refused(Backups.PLAIN, "There is no room for what is in it");
    }

    @Test
    void files_that_its_list_does_not_name_are_refused() throws IOException {
        try (var out = Files.newOutputStream(file);
                var zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry("state/more"));
            zip.closeEntry();
            zip.putNextEntry(new ZipEntry("manifest"));
            zip.write("mycelium-backup 1\nmade 2026-12-24T12:00:00Z\n\n".getBytes(StandardCharsets.UTF_8));
        }
        refused(Backups.PLAIN, "not those that it lists");
    }

    @Test
    void one_of_a_later_format_is_left_to_the_version_that_made_it() {
        assertThatThrownBy(() -> Manifest.parse("mycelium-backup 2\n")).hasMessageContaining("another format");
    }

    @Test
    void a_locked_stream_of_the_first_release_is_decrypted() throws IOException {
        var stored = new ByteArrayInputStream(Base64.getDecoder()
                .decode("bXljZWxpdW0tYmFja3VwLTEKRMPqyLy4M3cUgaLgU/daQBCYyKW1UyPPMJFjR7kSmFJk8x+TEIET"));
        assertThat(stored.readNBytes(LockedFormat.MAGIC.length)).isEqualTo(LockedFormat.MAGIC);
        assertThat(new LockedInput(stored, "secret".toCharArray()).readAllBytes())
                .asString()
                .isEqualTo("content");
    }
}
