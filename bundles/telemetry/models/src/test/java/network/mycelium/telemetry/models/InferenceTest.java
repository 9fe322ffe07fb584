package network.mycelium.telemetry.models;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.telemetry.models.MemoryCapsules.cid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.Jobs;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.telemetry.models.registry.ModelRegistry;
import network.mycelium.telemetry.models.registry.ModelVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Jobs that give no output.
class InferenceTest {
    private final Set<String> holders = new HashSet<>(Set.of("models/input-left-by-a-crash"));
    private final List<Object> cancelled = new ArrayList<>();

    private static JobStatus status(JobState state, OptionalInt exitCode, String reason) {
        return new JobStatus(
                cid("job"), "", state, Instant.EPOCH, Optional.empty(), 1, 0, 0, exitCode, Optional.empty(), reason);
    }

    private static JobStatus waiting() {
        return status(JobState.WAITING, OptionalInt.empty(), "No member has a free CPU.");
    }

    private ContentHolder holder(String name) {
        return Fakes.of(
                ContentHolder.class,
                Map.of(
                        "add", _ -> holders.add(name) ? cid("input") : null,
                        "unpin", _ -> holders.remove(name),
                        "release", Fakes.doing(_ -> holders.remove(name))));
    }

    private void run(Fakes.Method submit, Fakes.Method await) throws Exception {
        var node = new MemoryCapsules("oak");
        ModelVersion version = new ModelRegistry(node.capsules, node.lineage, () -> "")
                .add("pump", cid("file"), new ModelVersion.Details(1, 256, List.of(), List.of(), Optional.empty(), ""))
                .version();
        Jobs jobs = Fakes.of(
                Jobs.class, Map.of("submit", submit, "await", await, "cancel", Fakes.doing(cancelled::addAll)));
        ContentStore content = Fakes.of(
                ContentStore.class,
                Map.of("holder", a -> holder((String) a.getFirst()), "holders", _ -> List.copyOf(holders)));
        new Inference(jobs, content, new Metrics())
                .run(new Inference.Request("pump", version, "[1]".getBytes(UTF_8), "", 1, Duration.ofSeconds(1)));
    }

    @AfterEach
    void no_input_stays_pinned() {
        assertThat(holders).isEmpty();
    }

    @Test
    void a_refused_job_has_the_exit_code_125() {
        assertThatThrownBy(() -> run(
                        _ -> {
                            throw new JobException("The disk is full.");
                        },
                        _ -> waiting()))
                .isInstanceOfSatisfying(
                        CommandException.class, e -> assertThat(e.exit()).isEqualTo(125))
                .hasMessage("The disk is full.");
    }

    @Test
    void a_failed_job_passes_on_its_exit_code_and_its_reason_as_plain_text() {
        assertThatThrownBy(() -> run(_ -> waiting(), _ -> status(JobState.FAILED, OptionalInt.of(134), "Bad\u001b[2J")))
                .isInstanceOfSatisfying(
                        CommandException.class, e -> assertThat(e.exit()).isEqualTo(134))
                .hasMessage("Bad\\u001b[2J");
    }

    @Test
    void a_job_that_still_waits_is_cancelled_with_the_reason() {
        assertThatThrownBy(() -> run(_ -> waiting(), _ -> waiting())).hasMessageEndingWith("No member has a free CPU.");
        assertThat(cancelled).containsExactly(cid("job"));
    }

    @Test
    void a_job_ends_with_its_caller() {
        assertThatThrownBy(() -> run(_ -> waiting(), _ -> {
                    throw new InterruptedException();
                }))
                .isInstanceOf(InterruptedException.class);
        assertThat(cancelled).containsExactly(cid("job"));
    }
}
