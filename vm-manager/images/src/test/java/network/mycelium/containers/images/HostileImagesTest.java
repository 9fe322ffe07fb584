package network.mycelium.containers.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.files.FileTrees;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Images that are not what they say are refused, each with its reason.
class HostileImagesTest {
    @TempDir
    Path home;

    private LayoutMaker layout;

    @BeforeEach
    void a_layout() throws IOException {
        layout = new LayoutMaker(home.resolve("layout"));
    }

    private void refused(String first, String why) throws IOException {
        Path folder = layout.of(first);
        try (var images = new Images(home.resolve("images"), 1L << 30)) {
            assertThatThrownBy(() -> images.unpack(images.importFrom(folder, Reference.parse("a"))))
                    .isInstanceOf(ImageFault.class)
                    .hasMessageContaining(why);
        }
    }

    @Test
    void of_an_image_that_is_refused_or_forgotten_nothing_stays() throws IOException {
        byte[] layer = new TarMaker().file("a", "x").bytes();
        String foreign = layout.image("s390x", layer, LayoutMaker.digest(layer));
        String own = layout.image(Platform.here().architecture(), layer, LayoutMaker.digest(layer));
        Reference name = Reference.parse("a");
        try (var images = new Images(home.resolve("images"), 1L << 30)) {
            assertThatThrownBy(() -> images.importFrom(layout.of(foreign), name))
                    .isInstanceOf(ImageFault.class);
            assertThat(images.store().all()).isEmpty();
            assertThat(images.store().used()).isZero();

            images.importFrom(layout.of(own), name);
            images.importFrom(layout.of(own), Reference.parse("b"));
            long used = images.store().used();
            assertThatThrownBy(() -> images.importFrom(layout.of(foreign), name))
                    .isInstanceOf(ImageFault.class);
            assertThat(images.store().remove(name)).isTrue();
            assertThat(images.store().used())
                    .as("the other name's")
                    .isEqualTo(used)
                    .isPositive();
            assertThat(images.store().remove(Reference.parse("b"))).isTrue();
            assertThat(images.store().used()).isZero();
        }
    }

    @Test
    void lying_digests() throws IOException {
        byte[] layer = new TarMaker().file("a", "x").bytes();
        String architecture = Platform.here().architecture();
        refused(layout.image(architecture, layer, LayoutMaker.digest(new byte[1])), "says that its layer unpacks to");
        String manifest = layout.image(architecture, layer, LayoutMaker.digest(layer));
        layout.put(LayoutMaker.digest(layer), new byte[layer.length]);
        FileTrees.delete(home.resolve("images"));
        refused(manifest, "does not match its digest");
    }

    @Test
    void a_foreign_platform() throws IOException {
        byte[] layer = new TarMaker().file("a", "x").bytes();
        String image = layout.image("s390x", layer, LayoutMaker.digest(layer));
        refused(image, "is for linux/s390x, not for");
        String foreign = image.replaceFirst("}$", ",\"platform\":{%s}}".formatted(LayoutMaker.platform("s390x")));
        refused(layout.index(foreign), "only for linux/s390x");
    }

    @Test
    void an_index_within_indexes_without_end() throws IOException {
        byte[] layer = new TarMaker().file("a", "x").bytes();
        String at = layout.image("amd64", layer, LayoutMaker.digest(layer));
        for (int i = 0; i < 6; i++) {
            at = layout.index(at);
        }
        refused(at, "indexes within indexes");
    }

    @Test
    void an_index_that_names_itself() throws IOException {
        // No digest can be within what it is the digest of, so one of both is a lie.
        refused(layout.itself(), "does not match its digest");
    }

    @Test
    void documents_that_are_too_much_or_two_things_at_once() throws IOException {
        for (Map.Entry<String, String> each : Map.of(
                        "{\"schemaVersion\":1,\"fsLayers\":[]}",
                        "schema 1",
                        "{\"schemaVersion\":2,\"manifests\":[],\"layers\":[]}",
                        "ambiguous",
                        "[]",
                        "not a JSON object",
                        "[".repeat(1000),
                        "deeper",
                        "{\"manifests\":[%s1]}".formatted("1,".repeat(2000)),
                        "more than 1000",
                        "{\"a\":1,\"a\":2}",
                        "twice")
                .entrySet()) {
            refused(layout.blob(LayoutMaker.INDEX, each.getKey().getBytes(UTF_8)), each.getValue());
        }
    }

    private Path saved(String configName, String config, byte[] layer) throws IOException {
        byte[] archive = new TarMaker()
                .entry('0', "layer.tar", "", layer, 0644, _ -> {})
                .file(configName, config)
                .file("manifest.json", "[{\"Config\":\"%s\",\"Layers\":[\"layer.tar\"]}]".formatted(configName))
                .bytes();
        return Files.write(home.resolve("saved.tar"), archive);
    }

    @Test
    void a_damaged_file_of_docker_save_does_not_replace_the_image_of_that_name() throws IOException {
        byte[] layer = new TarMaker().file("file", "good").bytes();
        String config = """
                {"architecture":"amd64","os":"linux","config":{"Cmd":["a"]},"rootfs":{"diff_ids":["%s"]}}""".formatted(LayoutMaker.digest(layer));
        String name = LayoutMaker.digest(config.getBytes(UTF_8)).replace("sha256:", "") + ".json";
        byte[] damaged = new TarMaker().file("file", "gOod").bytes();
        try (var images = new Images(home.resolve("images"), 1L << 30)) {
            images.importFrom(saved(name, config, layer), Reference.parse("a"));
            assertThatThrownBy(() -> images.importFrom(saved(name, config, damaged), Reference.parse("a")))
                    .hasMessageContaining("layer.tar does not match");
            assertThatThrownBy(() ->
                            images.importFrom(saved(name, config.replace("Cmd", "cmd"), layer), Reference.parse("a")))
                    .hasMessageContaining(name + " does not match");
        }
    }

    @Test
    void files_from_elsewhere() throws IOException {
        Files.writeString(home.resolve("secret"), "secret");
        byte[] archive = new TarMaker()
                .symlink("layer.tar", home.resolve("secret").toString())
                .file("config.json", "{}")
                .file("manifest.json", "[{\"Config\":\"config.json\",\"Layers\":[\"layer.tar\"]}]")
                .bytes();
        Path tar = Files.write(home.resolve("saved.tar"), archive);
        try (var images = new Images(home.resolve("images"), 1L << 30)) {
            assertThatThrownBy(() -> images.importFrom(tar, Reference.parse("a")))
                    .isInstanceOf(ImageFault.class)
                    .hasMessageContaining("leads out");
        }
    }
}
