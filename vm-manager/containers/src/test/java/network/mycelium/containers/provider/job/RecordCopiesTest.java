package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordCopiesTest {
    private static Deployment job(String name) {
        return Document.parse("{\"name\": \"%s\", \"image\": \"app\", \"job\": {}}".formatted(name))
                .deployment();
    }

    private static JobRun run(long number) {
        return new JobRun(
                number,
                1,
                "deploy",
                Instant.EPOCH,
                Instant.EPOCH,
                JobRun.Status.RUNNING,
                Set.of(),
                0,
                0,
                "",
                List.of());
    }

    @Test
    void each_state_of_a_record_is_behind_all_later_ones_and_no_other() {
        JobRecord started = JobRecord.EMPTY.with(run(1));
        JobRecord ended = started.with(run(1).end(JobRun.Status.SUCCEEDED, 0, "", Instant.EPOCH));
        List<JobRecord> states =
                List.of(JobRecord.EMPTY, started, ended, ended.request().with(run(2)));

        for (int i = 0; i < states.size(); i++) {
            for (int j = 0; j < states.size(); j++) {
                assertThat(states.get(i).isBehind(states.get(j)))
                        .as("%d, %d", i, j)
                        .isEqualTo(i < j);
            }
        }
    }

    @Test
    void a_copy_lasts_as_long_as_its_job(@TempDir Path temp) throws IOException {
        var copies = new RecordCopies(temp.resolve("records"));
        JobRecord started = JobRecord.EMPTY.with(run(1));
        copies.write(job("kept"), started);
        copies.write(job("removed"), started);

        copies.retain(List.of(job("kept")));

        assertThat(copies.read(job("kept"))).isEqualTo(started);
        assertThat(copies.read(job("removed"))).isEqualTo(JobRecord.EMPTY);
    }
}
