package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.containers.runtime.log.LogQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobLogsTest {
    @Test
    void a_long_log_keeps_its_end_and_says_so() throws IOException {
        byte[] log = ("x".repeat(2 * JobLogs.MOST_BYTES) + "last\n").getBytes(StandardCharsets.UTF_8);
        assertThat(new String(JobLogs.end(new ByteArrayInputStream(log)), StandardCharsets.UTF_8))
                .isEqualTo("(earlier output was dropped)\n" + "x".repeat(JobLogs.MOST_BYTES - 5) + "last\n");
    }

    @Test
    void a_log_is_found_by_its_attempt_or_its_job(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("sum_0a1b2c3d_1"), "a\nb\nc\n");
        var logs = new JobLogs(directory);
        assertThat(logs.read("sum", LogQuery.last(2)).orElseThrow()).asString().isEqualTo("b\nc\n");
        assertThat(logs.read("sum_0a1b2c3d_1", LogQuery.ALL).orElseThrow())
                .asString()
                .isEqualTo("a\nb\nc\n");
        assertThat(logs.read("su", LogQuery.ALL)).isEmpty();
    }
}
