package network.mycelium.telemetry.core.promql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.mycelium.testing.PublicFiles;
import org.junit.jupiter.api.Test;

/// Runs the PromQL test files of Prometheus 3.0.
class PrometheusScriptsTest {
    @Test
    void every_case_without_native_histograms_and_experiments_passes() throws IOException {
        var script = new Script();
        try (Stream<Path> files = Files.list(PublicFiles.path("promql"))) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".test")).sorted().toList()) {
                script.run(file.getFileName().toString(), Files.readString(file));
            }
        }

        System.out.printf(
                "%d passed, %d more passed on classic buckets or floats, %d failed;"
                        + " left out: %d experimental, %d with native histograms%n",
                script.passed.size(),
                script.adapted.size(),
                script.failed.size(),
                script.experimental.size(),
                script.nativeHistograms.size());
        assertThat(script.failed).isEmpty();
        assertThat(script.passed).hasSizeGreaterThan(600);
        assertThat(script.adapted).hasSizeGreaterThan(40);
    }
}
