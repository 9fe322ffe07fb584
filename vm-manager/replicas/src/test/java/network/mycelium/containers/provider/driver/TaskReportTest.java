package network.mycelium.containers.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import network.mycelium.containers.ResourceUsage;
import network.mycelium.containers.TaskStatus;
import org.junit.jupiter.api.Test;

class TaskReportTest {
    @Test
    void another_node_reads_what_was_reported() throws IOException {
        var usage = new ResourceUsage(5L << 32, Duration.ofMillis(1500), 3);
        for (TaskStatus status : List.of(TaskStatus.exited(7), TaskStatus.of(TaskStatus.State.READY, ""))) {
            var report = new TaskReport(status, usage);
            assertThat(TaskReport.parse(new String(report.toBytes(), StandardCharsets.UTF_8)))
                    .isEqualTo(report);
        }
    }

    @Test
    void the_empty_log_of_an_older_node_is_not_a_status() {
        assertThatThrownBy(() -> TaskReport.parse("")).hasMessageContaining("older version");
        assertThatThrownBy(() -> TaskReport.parse("{}")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> TaskReport.parse("hello")).isInstanceOf(IOException.class);
    }
}
