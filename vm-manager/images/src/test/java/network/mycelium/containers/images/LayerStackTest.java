package network.mycelium.containers.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A layer's paths are resolved in the layers below it, as containerd does.
class LayerStackTest {
    private static final TarMaker BASE = new TarMaker()
            .folder("usr")
            .folder("usr/bin")
            .symlink("bin", "usr/bin")
            .folder("var")
            .symlink("var/run", "/run")
            .entry('5', "tmp", "", new byte[0], 01777, _ -> {})
            .entry('5', "usr/own", "", new byte[0], 0700, header -> TarMaker.put(header, 108, "0000041"));

    @TempDir
    Path home;

    private String algorithm = "sha256";

    private String blob(LayoutMaker layout, String type, byte[] content) throws Exception {
        Files.createDirectories(home.resolve("layout/blobs").resolve(algorithm));
        layout.put(digest(content), content);
        return LayoutMaker.described(type, digest(content), content.length);
    }

    private String digest(byte[] content) throws Exception {
        return algorithm + ":"
                + HexFormat.of()
                        .formatHex(MessageDigest.getInstance(algorithm.replace("sha", "SHA-"))
                                .digest(content));
    }

    /// Each call opens the store anew.
    private Path top(TarMaker... layers) throws Exception {
        var layout = new LayoutMaker(home.resolve("layout"));
        List<String> blobs = new ArrayList<>();
        List<String> contents = new ArrayList<>();
        for (TarMaker layer : layers) {
            blobs.add(blob(layout, MediaTypes.LAYER, layer.bytes()));
            contents.add('"' + digest(layer.bytes()) + '"');
        }
        String config = "{%s,\"rootfs\":{\"diff_ids\":%s}}"
                .formatted(LayoutMaker.platform(Platform.here().architecture()), contents);
        String manifest = "{\"schemaVersion\":2,\"config\":%s,\"layers\":%s}"
                .formatted(blob(layout, MediaTypes.CONFIG, config.getBytes(UTF_8)), blobs);
        Path folder = layout.of(blob(layout, MediaTypes.MANIFEST, manifest.getBytes(UTF_8)));
        try (var images = new Images(home.resolve("images"), 1L << 30);
                Unpacked unpacked = images.unpack(images.importFrom(folder, Reference.parse("a")))) {
            return unpacked.layers().getLast();
        }
    }

    private static int mode(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:mode") & 07777;
    }

    @Test
    void a_file_goes_where_a_lower_link_leads() throws Exception {
        var tool = new TarMaker().file("bin/tool", "x").file("var/run/pid", "1").file("tmp/a", "");
        Path alone = top(tool);
        assertThat(alone.resolve("bin/tool")).hasContent("x");
        assertThat(mode(alone.resolve("tmp"))).isEqualTo(0755);

        Path stacked = top(BASE, tool);
        assertThat(Files.exists(stacked.resolve("bin"), NOFOLLOW_LINKS)).isFalse();
        assertThat(stacked.resolve("usr/bin/tool")).hasContent("x");
        assertThat(stacked.resolve("run/pid")).hasContent("1");
        assertThat(mode(stacked.resolve("tmp"))).isEqualTo(01777);
        assertThat(top(BASE, tool)).isEqualTo(stacked);
    }

    @Test
    void a_layer_that_the_lower_ones_do_not_affect_is_shared() throws Exception {
        var own = new TarMaker().folder("bin").file("bin/tool", "x").file("opt/a", "");
        assertThat(top(BASE, own)).isEqualTo(top(own));
    }

    @Test
    void a_directory_keeps_its_owner_unless_it_was_deleted() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "owners and whiteouts require root");
        var file = new TarMaker().file("usr/own/a", "").file("bin/tool", "");
        assertThat(Files.getAttribute(top(BASE, file).resolve("usr/own"), "unix:uid"))
                .isEqualTo(33);

        Path above = top(BASE, new TarMaker().file("usr/.wh..wh..opq", "").file(".wh.bin", ""), file);
        assertThat(Files.getAttribute(above.resolve("usr/own"), "unix:uid")).isEqualTo(0);
        assertThat(above.resolve("bin/tool")).exists();
    }

    @Test
    void digests_may_be_sha512() throws Exception {
        algorithm = "sha512";
        assertThat(top(BASE, new TarMaker().file("bin/tool", "x")).resolve("usr/bin/tool"))
                .hasContent("x");
    }
}
