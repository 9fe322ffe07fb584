package network.mycelium.containers.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node reads images of other architectures, to deploy them on other nodes.
class ImagePlatformsTest {
    private static final Reference WEB = Reference.parse("web:1");

    private LayoutMaker layout;
    private Images images;

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        layout = new LayoutMaker(home.resolve("layout"));
        images = new Images(home.resolve("images"), 1L << 30);
    }

    @AfterEach
    void close() {
        images.close();
    }

    private String image(String architecture) throws IOException {
        byte[] layer = new TarMaker().file("for", architecture).bytes();
        return layout.image(architecture, layer, LayoutMaker.digest(layer));
    }

    private static String listed(String descriptor, String architecture) {
        return descriptor.replaceFirst("}$", ",\"platform\":{%s}}".formatted(LayoutMaker.platform(architecture)));
    }

    private Image imported(String descriptor) throws IOException {
        return images.importFrom(layout.of(descriptor), WEB);
    }

    @Test
    void an_image_for_other_nodes_is_imported_and_read_but_not_run() throws IOException {
        Image image = imported(image("riscv64"));

        assertThat(images.architectures(image.reference())).containsExactly("riscv64");
        assertThat(images.renew(WEB).image()).isEqualTo(image);
        assertThatThrownBy(() -> images.find(WEB, Platform.of("x86_64"))).hasMessageContaining("is for linux/riscv64");
    }

    @Test
    void an_index_has_the_architectures_of_nodes_and_this_node_reads_its_own() throws IOException {
        Image image = imported(layout.index(String.join(
                ",",
                listed(image("s390x"), "s390x"),
                listed(image("arm64"), "arm64"),
                listed(image("amd64"), "amd64"))));

        assertThat(images.architectures(image.reference())).containsExactly("amd64", "arm64");
        assertThat(image.platform().architecture()).isEqualTo(Platform.here().architecture());
    }

    @Test
    void an_import_lacks_the_platforms_that_its_index_only_lists() throws IOException {
        String absent = LayoutMaker.described(
                "application/vnd.oci.image.manifest.v1+json", LayoutMaker.digest(new byte[] {1}), 1);
        Image image = imported(layout.index(listed(absent, "amd64") + "," + listed(image("arm64"), "arm64")));

        assertThat(images.architectures(image.reference())).containsExactly("arm64");
    }
}
