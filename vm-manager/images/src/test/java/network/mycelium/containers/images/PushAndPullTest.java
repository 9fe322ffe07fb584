package network.mycelium.containers.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.registry.DebianRegistry;
import network.mycelium.containers.images.serve.RegistryServer;
import network.mycelium.containers.images.trust.ImagePolicy;
import network.mycelium.containers.images.trust.TestSigner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Images go in and out by tools that others wrote.

class PushAndPullTest {
    private static final long QUOTA = 1L << 30;

    @TempDir
    Path home;

    @BeforeEach
    void root() {
        assumeTrue("root".equals(System.getProperty("user.name")), "hiding files takes root");
    }

    @Test
    void skopeo_pushes_into_this_node_and_pulls_from_it() throws Exception {
        TestLayouts.need("skopeo");
        Path layout = TestLayouts.busybox(home);
        try (var images = new Images(home.resolve("images"), QUOTA);
                var registry = images.registry();
                var server = new RegistryServer(0, registry::answer)) {
            String name = "docker://127.0.0.1:%d/team/web:1".formatted(server.port());
            TestLayouts.run("skopeo", "copy", "--dest-tls-verify=false", "oci:" + layout + ":1", name);

            Image image = images.find(Reference.parse("team/web:1"), Platform.here());
            try (Unpacked unpacked = images.unpack(image)) {
                assertThat(unpacked.layers().getLast().resolve("www/index.html"))
                        .hasContent("hello");
            }
            assertThat(TestLayouts.run("skopeo", "inspect", "--tls-verify=false", name))
                    .contains(image.manifest().toString());
            assertThat(TestLayouts.run("skopeo", "list-tags", "--tls-verify=false", name.replaceFirst(":1$", "")))
                    .contains("\"1\"");

            // The way back, in each form that tools write.
            for (String form : new String[] {"oci", "oci-archive", "docker-archive"}) {
                Path back = home.resolve(form);
                TestLayouts.run("skopeo", "copy", "--src-tls-verify=false", name, form + ":" + back + ":web:2");
                Image again = images.importFrom(back, Reference.parse(form + ":2"));
                assertThat(again.contents()).as(form).isEqualTo(image.contents());
            }
            // What is there already is not sent again.
            TestLayouts.run("skopeo", "copy", "--dest-tls-verify=false", "oci:" + layout + ":1", name + "b");
            assertThatThrownBy(() -> TestLayouts.run("skopeo", "inspect", "--tls-verify=false", name + "c"))
                    .hasMessageContaining("manifest unknown");
        }
    }

    @Test
    void a_tls_handshake_is_refused_without_a_timeout() throws Exception {
        try (var images = new Images(home.resolve("images"), QUOTA);
                var registry = images.registry();
                var server = new RegistryServer(0, registry::answer);
                var client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            client.getOutputStream().write(new byte[] {0x16, 3, 1, 0, 1, 1});
            assertThat(client.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 400");
        }
    }

    @Test
    void an_image_and_its_signature_go_through_a_real_registry() throws Exception {
        Path layout = TestLayouts.busybox(home);
        var signer = new TestSigner();
        try (var registry = new DebianRegistry(home)) {
            Reference name = Reference.parse(registry.host() + "/a/web:1");
            try (var here = new Images(home.resolve("here"), QUOTA)) {
                Image image = here.importFrom(layout, Reference.parse("web:1"));
                here.push(image, name);
                try (var strict = new Images(signed(home.resolve("strict"), signer))) {
                    assertThatThrownBy(() -> strict.find(name, Platform.here()))
                            .hasMessageContaining("may not run here");
                }
                here.sign(image, signer);
                here.push(image, name);
            }
            try (var there = new Images(signed(home.resolve("there"), signer))) {
                Image image = there.find(name, Platform.here());
                try (Unpacked unpacked = there.unpack(image)) {
                    assertThat(Files.exists(unpacked.layers().getFirst().resolve("bin/busybox")))
                            .isTrue();
                }
            }
            try (var other = new Images(signed(home.resolve("other"), new TestSigner()))) {
                assertThatThrownBy(() -> other.find(name, Platform.here())).hasMessageContaining("may not run here");
            }
        }
    }

    @Test
    void a_member_gives_an_image_with_its_signature() throws Exception {
        Path layout = TestLayouts.busybox(home);
        var signer = new TestSigner();
        try (var here = new Images(home.resolve("here"), QUOTA);
                var there = new Images(
                        signed(home.resolve("there"), signer),
                        DirectMember.source(new DirectMember("here", here, true)));
                var none = new Images(home.resolve("none"), QUOTA);
                var registry = none.registry();
                var server = new RegistryServer(0, registry::answer)) {
            // Signatures are also looked up in the image's registry, which a plain name would make Docker Hub.
            Reference name = Reference.parse("127.0.0.1:%d/web:1".formatted(server.port()));
            Image image = here.importFrom(layout, name);
            assertThatThrownBy(() -> there.find(name, Platform.here())).hasMessageContaining("may not run here");
            here.sign(image, signer);
            try (Unpacked unpacked = there.unpack(there.find(name, Platform.here()))) {
                assertThat(unpacked.layers()).hasSize(2);
            }
        }
    }

    @Test
    void what_the_disk_has_damaged_is_fetched_again() throws Exception {
        Path layout = TestLayouts.busybox(home);
        Reference name = Reference.parse("web:1");
        try (var here = new Images(home.resolve("here"), QUOTA);
                var there = new Images(
                        home.resolve("there"), QUOTA, DirectMember.source(new DirectMember("here", here, true)))) {
            here.importFrom(layout, name);
            Image image = there.importFrom(layout, name);
            for (Descriptor layer : image.layers()) {
                Path file = there.store().blob(layer.digest()).orElseThrow();
                byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length / 2]++;
                Files.write(file, bytes);
            }
            try (Unpacked unpacked = there.unpack(image)) {
                assertThat(unpacked.layers()).hasSize(2);
            }
        }
    }

    private static ImageSettings signed(Path home, TestSigner by) {
        return ImageSettings.usual(home, QUOTA).with(new ImagePolicy(Set.of(by.key()), TestSigner::isSigned));
    }
}
