package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The built dashboard without a node: its size, and how it shows a large network.
@Tag("web")
class DashboardScaleIT {
    private static final int MOST_PACKED_BYTES = 300_000;

    @TempDir
    Path temp;

    @BeforeAll
    static void requireThePage() {
        Path page = ForeignPeers.checkout().resolve("bundles/interfaces/dashboard/target/page/index.html");
        assumeTrue(Files.exists(page), "the page was not built, for Node.js 20 is missing");
    }

    @Test
    void all_of_the_page_is_within_300_kb_when_it_is_packed() throws Exception {
        var packed = new ByteArrayOutputStream();
        try (Stream<Path> all =
                Files.walk(ForeignPeers.checkout().resolve("bundles/interfaces/dashboard/target/page"))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                try (var gzip = new GZIPOutputStream(packed)) {
                    Files.copy(file, gzip);
                }
            }
        }
        System.out.printf("The page has %d bytes by gzip%n", packed.size());
        assertThat(packed.size()).isBetween(1, MOST_PACKED_BYTES);
    }

    /// The network is simulated, by what the page is developed with.
    @Test
    void a_thousand_members_are_shown() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        Path built = ForeignPeers.checkout().resolve("bundles/interfaces/dashboard/target");
        Process simulation = new ProcessBuilder(
                        "node",
                        built.resolve("web/test/web/simulation.js").toString(),
                        built.resolve("page").toString(),
                        "1000")
                .redirectError(Redirect.INHERIT)
                .start();
        try (Browser browser = new Browser(temp.resolve("thousand"));
                var output = simulation.inputReader()) {
            String port = output.readLine();
            browser.window(1360, 900, true);
            browser.open("http://127.0.0.1:%s/dashboard/#token=any".formatted(port));
            await().atMost(SOON).until(() -> browser.value("document.documentElement.dataset.ready") != null);
            double seconds = browser.workedSeconds();
            System.out.printf(
                    "1,000 members: the page worked %.2f s, and was ready %s ms after it was opened%n",
                    seconds, browser.value("document.documentElement.dataset.ready"));
            assertThat(browser.value("document.querySelectorAll('.node').length"))
                    .isEqualTo(1000);
            browser.picture(DashboardIT.PICTURES.resolve("dashboard-thousand.webp"));

            browser.awaitText("stock has 1/2 replicas ready", "Raft group", "Lower bound");
            for (int width : List.of(1440, 1000, 700, 390)) {
                browser.window(width, 900, false);
                assertThat(new DashboardPage(browser).brokenWords())
                        .as("at %d px", width)
                        .isEmpty();
                assertThat(browser.value("document.documentElement.scrollWidth"))
                        .isEqualTo(width);
            }
        } finally {
            simulation.destroy();
            simulation.waitFor();
        }
    }
}
