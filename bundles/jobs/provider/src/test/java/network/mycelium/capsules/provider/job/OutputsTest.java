package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.provider.task.TestContent;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputsTest {
    private final TestJobs jobs = new TestJobs();
    private final TestContent content = jobs.content;

    private void download(long maxOutput, Outcome outcome) throws IOException, InterruptedException {
        Action action = TestContent.wasm(content.file("module"), Map.of(), new Action.Limits(0, 0, maxOutput, 0, 0));
        Outputs.download(content.store, jobs.queue(JobBody.builder(action)), action, outcome);
    }

    private Outcome filling(String part, long bytes) {
        Optional<Cid> file = Optional.of(content.fileOfSize(bytes));
        return switch (part) {
            case "stdout" -> new Outcome(0, "", Optional.empty(), file, Optional.empty(), 1);
            case "stderr" -> new Outcome(0, "", Optional.empty(), Optional.empty(), file, 1);
            default -> TestJobs.wrote(content.directory(Map.of("file", file.get())));
        };
    }

    @ParameterizedTest
    @CsvSource({
        "files, 0, 1073741824, 1 GiB",
        "stdout, 0, 16777216, 16 MiB",
        "stderr, 0, 16777216, 16 MiB",
        "files, 2048, 2048, 2 KiB",
        "stdout, 33554432, 33554432, 32 MiB"
    })
    void an_output_is_downloaded_up_to_its_limit(String part, long maxOutput, long limit, String named)
            throws Exception {
        assertThatThrownBy(() -> download(maxOutput, filling(part, limit + 1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(named);
        assertThat(content.pinned).isEmpty();

        download(maxOutput, filling(part, limit));
        assertThat(content.pinned).hasSize(1);
    }

    @Test
    void the_files_and_both_streams_of_a_failed_task_are_pinned() throws Exception {
        Cid files = content.directoryOf(1);
        Cid out = content.file("out");
        Cid error = content.file("error");

        download(0, new Outcome(1, "", Optional.of(files), Optional.of(out), Optional.of(error), 1));

        assertThat(content.pinned).containsExactlyInAnyOrder(files, out, error);
    }
}
