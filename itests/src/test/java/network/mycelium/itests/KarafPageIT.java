package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/karaf.md on three nodes, with the files that it shows.
@Tag("bundles")
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KarafPageIT {
    private static final String PAGE = "docs/karaf.md";

    @TempDir
    Path temp;

    private static String block(String language) throws Exception {
        return Files.readString(ForeignPeers.checkout().resolve(PAGE))
                .split("```" + language + "\n")[1]
                .split("```")[0];
    }

    @Test
    void a_karaf_application_is_directed_called_updated_and_stopped_at_the_canary() throws Exception {
        Path orders = Files.createDirectories(temp.resolve("orders"));
        Files.writeString(orders.resolve("features.xml"), block("xml"));
        Files.writeString(orders.resolve("orders.cfg"), block("properties"));
        for (String version : List.of("1.0.0", "1.1.0", "1.2.0")) {
            Path jar = OrdersBundle.write(temp, version, version.equals("1.2.0"));
            Files.move(jar, orders.resolve("orders-%s.jar".formatted(version)));
        }

        try (var nodes = new DocumentedNodes(temp).slowly()) {
            assertThat(nodes.follow(PAGE)).isEmpty();
        }
    }
}
