package network.mycelium.containers.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.containers.secrets.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTest {
    private static final Optional<byte[]> KEY = Optional.of(new byte[32]);

    @TempDir
    Path temp;

    private final Random random = new Random(1);
    private Path from;
    private Path to;

    @BeforeEach
    void folders() throws IOException {
        from = Files.createDirectories(temp.resolve("from/inner")).getParent();
        to = Files.createDirectory(temp.resolve("to"));
        byte[] large = new byte[300_000];
        random.nextBytes(large);
        Files.write(from.resolve("inner/large"), large);
        Files.writeString(from.resolve("text"), "to look for");
        Files.createSymbolicLink(from.resolve("link"), Path.of("/somewhere/else"));
    }

    private byte[] archive(Optional<byte[]> key) throws IOException {
        try (InputStream in = Archive.of(from, key)) {
            return in.readAllBytes();
        }
    }

    @Test
    void a_folder_comes_back_as_it_was() throws Exception {
        for (Optional<byte[]> key : List.of(KEY, Optional.<byte[]>empty())) {
            Path target = Files.createDirectory(to.resolve("encrypted-" + key.isPresent()));
            Archive.into(target, new ByteArrayInputStream(archive(key)), key);
            assertThat(target.resolve("inner/large")).hasSameBinaryContentAs(from.resolve("inner/large"));
            assertThat(Files.readSymbolicLink(target.resolve("link"))).isEqualTo(Path.of("/somewhere/else"));
        }
    }

    @Test
    void an_encrypted_archive_that_was_changed_or_cut_is_refused() throws Exception {
        byte[] archive = archive(KEY);
        assertThat(new String(archive, StandardCharsets.ISO_8859_1)).doesNotContain("to look for");
        byte[] changed = archive.clone();
        changed[random.nextInt(changed.length)] ^= 1;
        byte[] swapped = archive.clone();
        System.arraycopy(archive, Pieces.SALT, swapped, Pieces.SALT + Pieces.SEALED, Pieces.SEALED);
        System.arraycopy(archive, Pieces.SALT + Pieces.SEALED, swapped, Pieces.SALT, Pieces.SEALED);
        for (byte[] bad : new byte[][] {
            changed, swapped, Arrays.copyOf(archive, Pieces.SALT + Pieces.SEALED), new byte[0], new byte[100]
        }) {
            assertThatThrownBy(() -> Archive.into(to, new ByteArrayInputStream(bad), KEY))
                    .isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> Archive.into(to, new ByteArrayInputStream(archive), Optional.of(new byte[] {1})))
                .isInstanceOf(IOException.class);
    }

    @Test
    void an_archive_that_is_cut_at_any_block_before_its_end_marker_is_refused() throws Exception {
        Files.write(from.resolve("inner/large"), new byte[2048]);
        byte[] archive = archive(Optional.empty());
        int refused = 0;
        for (int length = 0; length <= archive.length; length += 512) {
            Path target = Files.createDirectory(to.resolve("cut-" + length));
            try {
                Archive.into(target, new ByteArrayInputStream(archive, 0, length), Optional.empty());
            } catch (IOException _) {
                refused++;
                continue;
            }
            assertThat(target.resolve("text")).hasContent("to look for");
            assertThat(target.resolve("inner/large")).hasSize(2048);
            assertThat(target.resolve("link")).isSymbolicLink();
        }
        assertThat(refused).isBetween(10, archive.length / 512);
    }

    private byte[] exported() throws IOException {
        return ArchiveChecksum.added(new ByteArrayInputStream(archive(Optional.empty())))
                .readAllBytes();
    }

    private Path unpack(byte[] archive) throws IOException {
        Path target = Files.createTempDirectory(to, "");
        Archive.into(target, new ByteArrayInputStream(archive), Optional.empty());
        return target;
    }

    @Test
    void tar_reads_an_archive_with_a_checksum_as_it_reads_one_without() throws IOException {
        String plain = Files.write(temp.resolve("plain.tar"), archive(Optional.empty()))
                .toString();
        String checked = Files.write(temp.resolve("checked.tar"), exported()).toString();
        for (String options : List.of("-tvf", "-itvf")) {
            assertThat(Tool.run(List.of("tar", options, checked))).isEqualTo(Tool.run(List.of("tar", options, plain)));
        }
        assertThat(unpack(exported()).resolve("inner/large")).hasSameBinaryContentAs(from.resolve("inner/large"));
    }

    @Test
    void an_archive_with_a_checksum_is_refused_if_any_block_is_changed_or_lost() throws IOException {
        Files.write(from.resolve("inner/large"), new byte[1024]);
        byte[] archive = exported();
        for (int at = 0; at < archive.length; at += 512) {
            byte[] changed = archive.clone();
            changed[at + random.nextInt(30)] ^= 1;
            byte[] cut = Arrays.copyOf(archive, at);
            assertThatThrownBy(() -> unpack(changed), "changed at %d", at).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> unpack(cut), "cut at %d", at).isInstanceOf(IOException.class);
        }
    }

    @Test
    void archives_of_other_tools_are_read_unless_a_zeroed_header_hides_files() throws IOException {
        for (String format : List.of("gnu", "ustar", "pax", "v7")) {
            Path file = temp.resolve(format + ".tar");
            Tool.run(List.of("tar", "-H", format, "-C", from.toString(), "-cf", file.toString(), "text", "inner"));
            byte[] archive = Files.readAllBytes(file);
            byte[] padded = Arrays.copyOf(archive, archive.length + (1 << 20));
            assertThat(unpack(padded).resolve("inner/large")).hasSize(300_000);

            int second = format.equals("pax") ? 2048 : 1024;
            Arrays.fill(archive, second, second + 512, (byte) 0);
            assertThatThrownBy(() -> unpack(archive)).hasMessageContaining("data follows an end marker");
        }
    }

    @Test
    void zeros_and_a_compressed_archive_are_refused_as_such() throws IOException {
        assertThatThrownBy(() -> unpack(new byte[10_240])).hasMessageContaining("only zeros");
        Path file = temp.resolve("volume.tgz");
        Tool.run(List.of("tar", "-C", from.toString(), "-czf", file.toString(), "."));
        assertThatThrownBy(() -> unpack(Files.readAllBytes(file))).hasMessageContaining("decompress it first");
    }

    @Test
    void a_sparse_file_takes_no_more_space_in_an_archive() throws IOException {
        Tool.run(List.of("truncate", "-s", "20G", from.resolve("text").toString()));
        byte[] archive = exported();
        assertThat(archive.length).isLessThan(1 << 20);
        assertThat(unpack(archive).resolve("text")).hasSize(20L << 30);
    }

    @Test
    void an_archive_that_could_not_be_made_has_no_end() {
        assertThatThrownBy(() -> {
                    try (InputStream in = Archive.of(temp.resolve("nowhere"), Optional.empty())) {
                        in.readAllBytes();
                    }
                })
                .isInstanceOf(IOException.class)
                .hasMessageContaining("nowhere");
    }

    @Test
    void no_process_uses_the_directory_after_an_unread_archive_is_closed() throws IOException {
        for (Optional<byte[]> key : List.of(KEY, Optional.<byte[]>empty())) {
            ProcessHandle tar;
            try (InputStream in = Archive.of(from, key)) {
                assertThat(in.readNBytes(100)).hasSize(100);
                tar = ProcessHandle.current()
                        .children()
                        .filter(child -> child.info().commandLine().orElse("").contains(from.toString()))
                        .findAny()
                        .orElseThrow();
            }
            assertThat(tar.isAlive()).isFalse();
        }
    }

    @Test
    void an_encrypted_stream_of_the_first_release_is_decrypted() throws IOException {
        byte[] stored = Base64.getDecoder()
                .decode("j0ufCTXn2wTpb7KR20Wz+t2QJdFWnN/YOp5oeDaB/S+AncRDTr7tBAI7ma5MDv5ct3S2e/NiDw==");
        try (var in = new DecryptingInput(new ByteArrayInputStream(stored), new byte[32])) {
            assertThat(in.readAllBytes()).asString().isEqualTo("content");
        }
    }
}
