package network.mycelium.containers.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.containers.images.fetch.Puller;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A process is killed while it fetches and unpacks, at moments by chance. The next one finds nothing that is half.
/// More
/// kills by `-Dkills=N`.
class KilledPullTest {
    private static final Reference WEB = Reference.parse("web:1");

    @TempDir
    Path home;

    @Test
    void a_kill_at_any_moment_leaves_whole_blobs_and_layers() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "hiding files takes root");
        var random = new Random(Seeds.first());
        Path from = home.resolve("from");
        try (var images = new Images(from, 1L << 30)) {
            images.importFrom(TestLayouts.busybox(home), WEB);
        }
        Path to = home.resolve("to");
        for (int kill = 0; kill < Seeds.rounds("kills", 3); kill++) {
            Process process = pull(from, to);
            // Which of its steps comes next is what differs, so the kill waits for one of them.
            String step = new String[] {"incoming", "blobs", "scratch", "layers", "names"}[random.nextInt(5)];
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(1 + random.nextInt(20)))
                    .until(() -> !process.isAlive() || hasFiles(to.resolve(step)));
            process.destroyForcibly().waitFor();
            all_blobs_are_whole(to);
        }
        assertThat(pull(from, to).waitFor()).isZero();
        assertThat(home.resolve("done")).exists();
        assertThat(to.resolve("scratch")).isEmptyDirectory();
        assertThat(to.resolve("incoming")).isEmptyDirectory();
        all_blobs_are_whole(to);
    }

    private static Process pull(Path from, Path to) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Puller.class.getName(),
                        from.toString(),
                        to.toString(),
                        WEB.toString())
                .inheritIO()
                .start();
    }

    private static boolean hasFiles(Path folder) {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    private static void all_blobs_are_whole(Path home) throws IOException {
        if (Files.isDirectory(home.resolve("blobs"))) {
            try (Stream<Path> blobs = Files.list(home.resolve("blobs"))) {
                for (Path blob : blobs.toList()) {
                    assertThat(Digest.of(Files.readAllBytes(blob)).hex())
                            .isEqualTo(blob.getFileName().toString());
                }
            }
        }
    }
}
