package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.job.TestJobNetwork.Node;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kinds of programs that only their runner knows.
class FurtherKindTest {
    private TestJobNetwork network;
    private Node user;
    private Node member;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        network = new TestJobNetwork(directory);
        member = network.runner("ash");
        user = network.start("user");
        user.runners.add(new ScriptedRunner("script"));
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    private TaskStatus run(String kind, String profile) throws Exception {
        var program = new Action.Executable(user.content.add(new ByteArrayInputStream("text".getBytes(UTF_8))));
        var action =
                new Action(kind, profile, program, List.of("print:ok"), Map.of(), Map.of(), Action.Limits.DEFAULT, "");
        var body = JobBody.builder(action).nonce(1).name("text").build();
        Cid job = user.jobs.queue.submit(JobRequest.of(body)).id();
        assertThat(user.jobs.queue.await(job, Duration.ofMinutes(1)).state()).isEqualTo(JobState.SUCCEEDED);
        return user.jobs.queue.tasks(job).getFirst();
    }

    @Test
    void a_member_with_the_runner_gets_the_task() throws Exception {
        member.runners.add(new ScriptedRunner("script"));
        assertThat(run("script", "script-1").runners()).containsExactly(member.id);
    }

    /// The members' component manager fails on any call.
    @Test
    void a_member_without_the_runner_loads_nothing_and_the_submitter_runs_the_task() throws Exception {
        assertThat(run("script", "script-1").runners()).containsExactly(user.id);
    }

    @Test
    void an_unknown_kind_or_profile_is_refused() {
        assertThatThrownBy(() -> run("http", "")).hasMessageContainingAll("No loaded component runs", "\"http\"");
        assertThatThrownBy(() -> run("script", "script-2")).hasMessageContaining("The profile is unknown.");
        assertThatThrownBy(() -> run("image", "oci-1")).hasMessageContaining("Unknown profile");
        assertThat(user.jobs.queue.list()).isEmpty();
    }
}
