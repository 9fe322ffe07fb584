package network.mycelium.containers.provider.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.core.Health;
import network.mycelium.containers.core.Health.Kind;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.model.ImageHealth;
import org.junit.jupiter.api.Test;

/// An image's `HEALTHCHECK` decides whether its container serves, unless the deployment has its own check.
class ImageHealthTest {
    private static Optional<ImageHealth> read(String check) throws IOException {
        String config = """
                {"os": "linux", "architecture": "amd64", "config": {"Healthcheck": %s}, "rootfs": {"diff_ids": []}}""";
        return DocumentReader.config(config.formatted(check).getBytes(UTF_8))
                .config()
                .health();
    }

    private static Document deployed(String check) throws IOException {
        Document document = Document.parse("{\"name\": \"web\", \"image\": \"a\", \"ports\": [80]}")
                .with(Document.IMAGE_HEALTH, ImagePinning.health(read(check).orElseThrow()));
        return Document.parse(document.text());
    }

    @Test
    void a_shell_command_runs_with_the_defaults_of_docker() throws IOException {
        assertThat(deployed("{\"Test\": [\"CMD-SHELL\", \"exit 1\"], \"Retries\": 0}")
                        .deployment()
                        .health())
                .contains(new Health(
                        Kind.COMMAND, List.of("/bin/sh", "-c", "exit 1"), 80, "/", 30, 30, 60, 3, List.of(), true));
    }

    @Test
    void times_are_nanoseconds_and_the_deployment_overrides_the_image() throws IOException {
        Document document = deployed("""
                {"Test": ["CMD", "check", "-q"], "Interval": 5000000000, "Timeout": 1000000,
                 "StartPeriod": 120000000000, "Retries": 7}""");
        assertThat(document.deployment().health())
                .contains(new Health(Kind.COMMAND, List.of("check", "-q"), 80, "/", 5, 1, 120, 7, List.of(), true));

        Document own = document.with("health", Map.of("path", "/ready"));
        assertThat(own.deployment().health().map(Health::kind)).contains(Kind.HTTP);
        assertThat(own.deployment().health().map(Health::sparesStart)).contains(false);
        assertThat(own.unknown()).isEmpty();
    }

    @Test
    void a_check_that_is_switched_off_is_none() throws IOException {
        for (String check : List.of("null", "{}", "{\"Test\": [\"NONE\"]}")) {
            assertThat(read(check)).isEmpty();
        }
    }
}
