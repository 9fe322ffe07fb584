package network.mycelium.containers.images.unpack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import network.mycelium.containers.images.TestLayouts;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.files.FileTrees;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Layers are unpacked as overlayfs wants them, and none gets out of its folder.
class UnpackerTest {
    private static final UnpackRules FEW = new UnpackRules(100, 20, 1L << 30, false);

    @TempDir
    Path home;

    private Path layer;

    @BeforeEach
    void an_empty_folder_beside_a_secret() throws IOException {
        layer = Files.createDirectory(home.resolve("layer"));
        Files.writeString(home.resolve("secret"), "secret");
    }

    private Unpacker.Unpacked unpack(byte[] archive, UnpackRules rules) throws IOException {
        return Unpacker.unpack(new ByteArrayInputStream(archive), layer, LowerLayers.NONE, rules, bytes -> {});
    }

    private Unpacker.Unpacked unpack(TarMaker archive) throws IOException {
        return unpack(archive.bytes(), FEW);
    }

    private void refused(TarMaker archive, String why) {
        assertThatThrownBy(() -> unpack(archive)).isInstanceOf(ImageFault.class).hasMessageContaining(why);
        nothing_outside_was_touched();
    }

    private void nothing_outside_was_touched() {
        try (var files = Files.list(home)) {
            assertThat(files).containsExactlyInAnyOrder(layer, home.resolve("secret"));
            assertThat(home.resolve("secret")).hasContent("secret");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    @Test
    void files_links_and_modes_come_as_they_were() throws IOException {
        byte[] archive = new TarMaker()
                .folder("./")
                .folder("etc/")
                .file("etc/passwd", "root")
                .link("etc/other", "etc/passwd")
                .symlink("passwd", "/etc/passwd")
                .entry('0', "run", "", new byte[3], 04750, header -> {})
                .bytes();
        Unpacker.Unpacked result = unpack(archive, UnpackRules.USUAL);

        assertThat(result.digest()).isEqualTo(Digest.of(archive));
        assertThat(result.opaque()).isFalse();
        assertThat(layer.resolve("etc/passwd")).hasContent("root");
        assertThat(Files.getAttribute(layer.resolve("etc/other"), "unix:nlink")).isEqualTo(2);
        assertThat(Files.readSymbolicLink(layer.resolve("passwd"))).isEqualTo(Path.of("/etc/passwd"));
        assertThat((int) Files.getAttribute(layer.resolve("run"), "unix:mode") & 07777)
                .isEqualTo(04750);
        assertThat(Files.getLastModifiedTime(layer.resolve("etc")).toMillis()).isEqualTo(1_700_000_000_000L);
    }

    @Test
    void without_privileges_no_file_runs_as_its_owner() throws IOException {
        unpack(new TarMaker().entry('0', "run", "", new byte[3], 06755, header -> {}));
        assertThat((int) Files.getAttribute(layer.resolve("run"), "unix:mode") & 07777)
                .isEqualTo(0755);
    }

    @Test
    void names_that_lead_out_are_refused() {
        refused(new TarMaker().file("../secret", "x"), "leads out");
        refused(new TarMaker().file("a/../../secret", "x"), "leads out");
        refused(new TarMaker().pax("path=../secret").file("a", "x"), "leads out");
        refused(new TarMaker().file("..", "x"), "leads out");
    }

    @Test
    void an_absolute_name_begins_at_the_layer() throws IOException {
        unpack(new TarMaker().file("/etc/hosts", "x").file(home + "/secret", "y"));
        assertThat(layer.resolve("etc/hosts")).hasContent("x");
        nothing_outside_was_touched();
    }

    @Test
    void links_that_lead_out_are_not_followed() throws IOException {
        refused(new TarMaker().symlink("up", "..").file("up/secret", "x"), "leads out");
        refused(new TarMaker().symlink("far", "a/../../..").file("far/secret", "x"), "leads out");
        unpack(new TarMaker().symlink("top", home.toString()).file("top/secret", "x"));
        nothing_outside_was_touched();
        assertThat(layer.resolve(home.toString().substring(1)).resolve("secret"))
                .hasContent("x");
    }

    @Test
    void a_file_takes_the_place_of_a_link_and_is_not_written_through_it() throws IOException {
        unpack(new TarMaker().symlink("a", home.resolve("secret").toString()).file("a", "x"));
        nothing_outside_was_touched();
        assertThat(layer.resolve("a")).hasContent("x").isRegularFile();
    }

    @Test
    void links_in_circles_are_refused() {
        refused(new TarMaker().symlink("a", "b").symlink("b", "a").file("a/x", "x"), "circles");
    }

    @Test
    void hard_links_lead_to_files_of_the_layer_alone() {
        refused(new TarMaker().link("a", "../secret"), "leads out");
        refused(new TarMaker().link("a", home.resolve("secret").toString()), "not one of its files");
        refused(new TarMaker().symlink("up", "..").link("a", "up/secret"), "leads out");
        refused(new TarMaker().folder("f").link("a", "f"), "not one of its files");
        refused(new TarMaker().link("a", ""), "nothing");
    }

    @Test
    void devices_are_left_out() throws IOException {
        unpack(new TarMaker().device("etc/null").device("dev/null").file("etc/a", "x"));
        assertThat(layer.resolve("etc/a")).hasContent("x");
        if (Files.exists(layer.resolve("etc/null"))) {
            assertThat(Files.getAttribute(layer.resolve("etc/null"), "unix:rdev"))
                    .as("a whiteout")
                    .isEqualTo(0L);
        }
        assertThat(layer.resolve("dev/null")).doesNotExist();
    }

    @Test
    void bombs_are_refused() throws IOException {
        var many = new TarMaker();
        for (int i = 0; i < 101; i++) {
            many.file("f" + i, "");
        }
        refused(many, "more than 100 files");
        refused(new TarMaker().folder("a/b/c/d/e/f/g/h/i/j/k/l/m/n/o/p/q/r/s/t/u"), "more than 20 directories");

        refused(
                new TarMaker()
                        .entry('0', "zeros", "", new byte[0], 0644, header -> TarMaker.put(header, 124, "77777777777")),
                "more than 1024 MiB");
        assertThatThrownBy(() -> unpack(gzipWithZeros(new TarMaker().bytes()), FEW))
                .hasMessageContaining("after the end of its archive");
    }

    /// Appends 80 MiB.
    private static byte[] gzipWithZeros(byte[] beginning) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(beginning);
            for (int i = 0; i < 80; i++) {
                out.write(new byte[1 << 20]);
            }
        }
        return packed.toByteArray();
    }

    @Test
    void a_file_of_zeros_is_limited_only_by_the_quota() throws IOException {
        byte[] packed = gzipWithZeros(new TarMaker()
                .entry('0', "zeros", "", new byte[0], 0644, header -> TarMaker.put(header, 124, "00500000000"))
                .bytes());
        unpack(packed, FEW);
        assertThat(layer.resolve("zeros")).hasSize(80 << 20);
    }

    @Test
    void zstd_may_have_several_frames_skippable_ones_and_a_large_window() throws Exception {
        TestLayouts.need("zstd");
        byte[] archive = new TarMaker().file("a", "hello".repeat(100_000)).bytes();
        Path tar = Files.write(home.resolve("tar"), archive);
        TestLayouts.run("sh", "-c", """
                skip() { printf '\\120\\052\\115\\030\\002\\000\\000\\000ab'; }
                { skip; head -c 700 "$0" | zstd; skip; tail -c +701 "$0" | zstd --long=27; skip; } >"$0.zst"
                """, tar);
        byte[] packed = Files.readAllBytes(home.resolve("tar.zst"));
        assertThat(unpack(packed, FEW).digest()).isEqualTo(Digest.of(archive));
        assertThatThrownBy(() -> unpack(Arrays.copyOf(packed, packed.length - 12), FEW))
                .hasMessageContaining("ends inside a zstd frame");
    }

    @Test
    void layers_may_be_packed_by_zstd() throws Exception {
        TestLayouts.need("zstd");
        byte[] archive = new TarMaker().file("a", "hello".repeat(10_000)).bytes();
        Path tar = Files.write(home.resolve("tar"), archive);
        TestLayouts.run("zstd", "-q", "--rm", tar);
        byte[] packed = Files.readAllBytes(home.resolve("tar.zst"));
        Files.delete(home.resolve("tar.zst"));
        assertThat(unpack(packed, FEW).digest()).isEqualTo(Digest.of(archive));
        assertThat(layer.resolve("a")).hasSize(50_000);
        for (int i = 4; i < packed.length; i++) {
            byte[] damaged = packed.clone();
            damaged[i] ^= 0x55;
            Throwable thrown = catchThrowable(() -> unpack(damaged, FEW));
            assertThat(thrown == null || thrown instanceof IOException)
                    .as("byte %d: %s", i, thrown)
                    .isTrue();
        }
    }

    @Test
    void headers_that_lie_are_refused() {
        refused(new TarMaker().entry('x', "pax", "", "999 a=b\n".getBytes(UTF_8), 0644, header -> {}), "damaged pax");
        refused(
                new TarMaker().entry('L', "long", "", new byte[0], 0644, h -> TarMaker.put(h, 124, "77777777777")),
                "header of");
        refused(new TarMaker().entry('0', "a", "", new byte[0], 0644, h -> TarMaker.put(h, 124, "9")), "wrong number");
        refused(new TarMaker().entry('Z', "a", "", new byte[0], 0644, header -> {}), "unknown type");
        refused(new TarMaker().pax("GNU.sparse.major=1").file("a", "x"), "holes");
        refused(new TarMaker().pax("size=-1").file("a", "x"), "below 0");
    }

    @Test
    void what_a_layer_deletes_is_not_seen_through_overlayfs() throws Exception {
        assumeTrue(isRoot(), "making what hides files takes root");
        Path below = Files.createDirectory(home.resolve("below"));
        for (String file : List.of("etc/passwd", "etc/group", "all/old", "again/x/old", "both", "file/old")) {
            Files.createDirectories(below.resolve(file).getParent());
            Files.writeString(below.resolve(file), "old");
        }
        unpack(new TarMaker()
                .file("etc/.wh.passwd", "")
                .folder("all/")
                .file("all/.wh..wh..opq", "")
                .file("again/.wh.x", "")
                .folder("again/x/")
                .file("again/x/new", "new")
                .file("both", "new")
                .file(".wh.both", "")
                .file(".wh.file", "")
                .file("file", "new")
                .file(".wh..wh.plnk", ""));

        Path seen = Files.createDirectory(home.resolve("seen"));
        String layers = "lowerdir=%s:%s".formatted(layer, below);
        Process mount = new ProcessBuilder("mount", "-t", "overlay", "-o", layers, "overlay", seen.toString()).start();
        assumeTrue(mount.waitFor() == 0, "overlayfs cannot be mounted");
        try (var files = Files.walk(seen)) {
            assertThat(files.filter(Files::isRegularFile).map(file -> seen.relativize(file) + " " + read(file)))
                    .containsExactlyInAnyOrder("etc/group old", "again/x/new new", "both new", "file new");
        } finally {
            new ProcessBuilder("umount", seen.toString()).start().waitFor();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_layer_may_hide_all_below_it() throws IOException {
        assertThat(unpack(new TarMaker().file(".wh..wh..opq", "")).opaque()).isTrue();
    }

    @Test
    void a_layer_hides_no_names_that_are_none() {
        refused(new TarMaker().file("a/.wh...", ""), "not a file");
        refused(new TarMaker().file(".wh.", ""), "not a file");
    }

    @Test
    void attributes_are_kept_but_for_those_of_overlayfs() throws IOException {
        unpack(new TarMaker()
                .pax("SCHILY.xattr.user.note=hello", "SCHILY.xattr.trusted.overlay.redirect=/etc")
                .file("a", "x"));
        var view = Files.getFileAttributeView(
                layer.resolve("a"), java.nio.file.attribute.UserDefinedFileAttributeView.class);
        assertThat(view.list()).containsExactly("note");
    }

    @Test
    void a_tree_is_deleted_whatever_its_rights() throws IOException {
        unpack(new TarMaker()
                .entry('5', "a", "", new byte[0], 0, header -> {})
                .file("a/b", "x")
                .symlink("up", ".."));
        FileTrees.delete(layer);
        assertThat(Files.exists(layer, LinkOption.NOFOLLOW_LINKS)).isFalse();
        assertThat(home.resolve("secret")).exists();
    }
}
