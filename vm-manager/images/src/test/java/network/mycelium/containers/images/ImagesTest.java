package network.mycelium.containers.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.ImageSource;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.trust.ImagePolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An image comes from a file, is found by its name, and becomes folders.
class ImagesTest {
    private static final long QUOTA = 1L << 30;
    private static final Reference WEB = Reference.parse("web:1");

    @TempDir
    Path home;

    @Test
    void closing_ends_what_waits_for_others() throws Exception {
        Image image;
        try (var images = new Images(home.resolve("from"), QUOTA)) {
            image = images.importFrom(TestLayouts.busybox(home), WEB);
        }
        // More layers than are fetched at once.
        Image large = new Image(
                image.reference(),
                image.manifest(),
                image.platform(),
                image.config(),
                Collections.nCopies(9, image.layers().getFirst()),
                Collections.nCopies(9, image.contents().getFirst()));
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var images = new Images(home.resolve("to"), QUOTA, new Silent(silent));
            var outcome = new CompletableFuture<Throwable>();
            Thread.ofPlatform().start(() -> outcome.complete(catchThrowable(() -> images.unpack(large))));
            try (Socket _ = silent.accept()) {
                images.close();
                assertThat(outcome.get(30, TimeUnit.SECONDS)).isInstanceOf(ImageFault.class);
            }
        }
    }

    /// A member that never says anything.
    private record Silent(ServerSocket socket) implements ImageSource {
        @Override
        public Optional<InputStream> open(Digest digest, long offset) throws IOException {
            return Optional.of(new Socket(socket.getInetAddress(), socket.getLocalPort()).getInputStream());
        }

        @Override
        public Optional<Descriptor> find(Reference reference) {
            return Optional.empty();
        }
    }

    @Test
    void whose_images_may_run_and_how_many_changes_while_they_are_used() throws Exception {
        Path layout = TestLayouts.busybox(home);
        try (var images = new Images(home.resolve("images"), QUOTA)) {
            images.importFrom(layout, WEB);
            images.allow(new ImagePolicy(Set.of("somebody"), (key, message, signature) -> false));
            assertThatThrownBy(() -> images.find(WEB, Platform.here())).hasMessageContaining("may not run here");
            images.allow(ImagePolicy.ANY);
            Image image = images.find(WEB, Platform.here());
            images.limit(1);
            assertThatThrownBy(() -> images.unpack(image)).hasMessageContaining("There is no room");
            images.limit(QUOTA);
            images.unpack(image).close();
        }
    }

    @Test
    void an_image_from_a_layout_is_found_and_unpacked_once() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "hiding files takes root");
        Path layout = TestLayouts.busybox(home);
        List<Path> folders;
        try (var images = new Images(home.resolve("images"), QUOTA)) {
            assertThatThrownBy(() -> images.find(WEB, Platform.here()))
                    .hasMessageContaining("web:1 cannot be found")
                    .hasMessageContaining("docker.io is not in the setting allowed.registries");
            Image image = images.importFrom(layout, WEB);
            assertThat(images.find(WEB, Platform.here())).isEqualTo(image);
            assertThat(image.config().entrypoint()).containsExactly("/bin/busybox");
            assertThat(image.config().environment()).containsAllEntriesOf(Map.of("HOME", "/www"));
            assertThat(image.config().ports()).containsExactly("80/tcp");
            assertThatThrownBy(() -> images.find(WEB, Platform.parse("linux/s390x")))
                    .hasMessageContaining("is for linux/");

            try (Unpacked unpacked = images.unpack(image)) {
                folders = unpacked.layers();
                assertThat(folders).hasSize(2);
                assertThat(folders.getFirst().resolve("bin/busybox")).isExecutable();
                assertThat(folders.getFirst().resolve("old")).hasContent("old");
                assertThat(folders.getLast().resolve("www/index.html")).hasContent("hello");
                assertThat(Files.isRegularFile(folders.getLast().resolve("old"), LinkOption.NOFOLLOW_LINKS))
                        .isFalse();
            }
        }
        // Another process, the same folder.
        try (var images = new Images(home.resolve("images"), QUOTA)) {
            Image image = images.find(WEB, Platform.here());
            assertThat(images.find(image.reference(), Platform.here())).isEqualTo(image);
            Object made = Files.getAttribute(folders.getFirst(), "unix:ino");
            try (Unpacked unpacked = images.unpack(image)) {
                assertThat(unpacked.layers()).isEqualTo(folders);
                assertThat(Files.getAttribute(folders.getFirst(), "unix:ino")).isEqualTo(made);
            }
        }
    }
}
