package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.FutureTask;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.provider.job.TestJobNetwork.Answer;
import network.mycelium.capsules.provider.job.TestJobNetwork.Caller;
import network.mycelium.capsules.provider.job.TestJobNetwork.Node;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.UsageException;
import network.mycelium.storage.Log;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The commands and the queue of a node without a network.
@Timeout(60)
class LoneJobTest {
    private TestJobNetwork network;
    private Node node;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        network = new TestJobNetwork(directory);
        node = network.start("oak");
        network.write("books/a b", "one");
        network.write("books/zwölf", "two");
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    private void assertNotRun(Answer answer, String reason) {
        assertThat(answer.exit()).isEqualTo(125);
        assertThat(answer.error()).contains(reason);
    }

    private void restart() throws Exception {
        node.stop();
        node = network.start("oak");
    }

    @Test
    void a_job_prints_its_output_and_writes_its_files() throws Exception {
        Answer answer = node.run("--input books --output result -- cat:books error:oops copy:books")
                .ok();
        assertThat(answer.out()).isEqualTo("onetwo");
        assertThat(answer.error())
                .matches("Job bafyr\\.\\.\\w+ runs on oak\\.\noopsResult bafyr\\.\\.\\w+: 1 file in result/\\.\n");
        assertThat(network.files.resolve("result/copy")).hasContent("onetwo");
    }

    @Test
    void a_job_leases_its_runner_though_that_is_loaded_already() throws Exception {
        node.run("--input books cat:books").ok();
        node.run("--input books copy:books").ok();

        assertThat(node.leases.held).containsExactly("wasm");
    }

    @Test
    void a_repeated_job_comes_from_the_cache_unless_something_changed() throws Exception {
        node.run("--input books cat:books").ok();
        Answer cached = node.run("--input books cat:books").ok();
        assertThat(cached)
                .isEqualTo(new Answer(0, "onetwo", "From the cache, signed by oak. --no-cache runs it again.\n"));
        assertThat(node.wasm.runs).hasValue(1);

        node.run("--input books --no-cache cat:books").ok();
        node.run("--input books --salt x cat:books").ok();
        network.write("books/a b", "new");
        assertThat(node.run("--input books cat:books").out()).isEqualTo("newtwo");
        assertThat(node.wasm.runs).hasValue(4);
    }

    @Test
    void the_exit_code_is_returned_and_a_failure_is_not_cached() throws Exception {
        network.write("code", "3");
        assertThat(node.run("--input code exit:code").exit()).isEqualTo(3);
        assertThat(node.run("--input code --json exit:code").json().getInt("exitCode"))
                .isEqualTo(3);
        assertThat(node.wasm.runs).hasValue(2);
    }

    @Test
    void output_beyond_the_live_buffer_is_printed_once() throws Exception {
        assertThat(node.run("print:a zeros:5000000 print:z").ok().out())
                .hasSize(5_000_002)
                .startsWith("a")
                .endsWith("z");
    }

    @Test
    void each_entry_is_a_task_and_one_failure_does_not_stop_the_others() throws Exception {
        network.write("codes/a", "0");
        network.write("codes/b", "7");
        network.write("codes/c", "00");
        Answer answer = node.run("--each codes --output result cat:item copy:item exit:item");
        assertThat(answer.exit()).isEqualTo(7);
        assertThat(answer.out()).isEqualTo("0700");
        assertThat(answer.error()).contains("3 tasks.", "2 of 3 tasks succeeded: 3 files in result/.", "Task b: ");
        assertThat(network.files.resolve("result/c/copy")).hasContent("00");
    }

    @Test
    void a_job_waits_for_the_output_of_another() throws Exception {
        String first = node.detach("--each books pause copy:item");
        String second = node.detach("--input data=job:" + first + " cat:data");
        await().untilAsserted(() -> assertThat(node.job("why " + second).out()).contains("waits", "has not ended"));
        assertThat(node.job("get " + first + " early").error()).contains("no output yet");
        node.wasm.resume.countDown();

        JSONObject ended = node.job("wait " + second + " --json").ok().json();
        assertThat(node.job("logs " + second).out()).isEqualTo("onetwo");
        assertThat(node.job("logs " + first + " --task zwölf --json").json().getString("stdout"))
                .isEmpty();
        assertThat(node.job("get " + first + " files").out()).isEqualTo("2 files in files/.");
        Cid result = Cid.parse(ended.getJSONArray("results").getString(0));
        assertThat(node.jobs.capsules.find(result).orElseThrow().parents()).hasSize(3);
    }

    @Test
    void a_job_fails_with_its_dependency() throws Exception {
        String first = node.detach("pause");
        String second = node.detach("--input data=job:" + first);
        node.job("cancel " + first).ok();
        assertNotRun(node.job("wait " + second), "which was cancelled");
        assertNotRun(node.run("--input data=job:" + second), "which failed");
        await().until(() -> node.pins().isEmpty());
    }

    @Test
    void bad_input_is_refused_and_leaves_nothing() throws Exception {
        Files.createDirectory(network.files.resolve("empty"));
        assertNotRun(node.job("run books/zwölf"), "Cannot run zwölf. It is not a Wasm module.");
        assertNotRun(node.job("run books"), "It is not a file");
        assertNotRun(node.job("run absent.wasm"), "absent.wasm does not exist");
        assertNotRun(node.run("--input absent"), "absent does not exist");
        assertNotRun(node.run("--input books --input books=empty"), "Two inputs have the name \"books\"");
        assertNotRun(node.run("--input ..=books"), "Invalid input name");
        assertNotRun(node.run("--input item=books --each books"), "reserved");
        assertNotRun(node.run("--input data=job:bafyr..aaaaaaaa"), "bafyr..aaaaaaaa");
        assertNotRun(node.run("--each empty"), "has 0 entries");
        assertNotRun(node.run("--each program.wasm"), "not a directory");
        assertNotRun(node.run("--output books"), "exists already");
        assertNotRun(node.run("--output absent/result"), "does not exist");
        assertNotRun(node.run("--verify 2"), "--verify 2 requires 2 members");
        assertNotRun(node.run("--cpus 3"), "No member can give a task 3 CPUs");
        assertNotRun(node.run("--grant r-unknown"), "no open market request");
        assertThatThrownBy(() -> node.job("run")).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> node.run("--detach --output x")).isInstanceOf(UsageException.class);
        assertThat(node.jobs.queue.list()).isEmpty();
        assertThat(node.pins()).isEmpty();
        assertThat(network.market.isIdle()).isTrue();
    }

    @Test
    void an_empty_directory_is_an_input_and_an_output() throws Exception {
        Files.createDirectory(network.files.resolve("empty"));
        assertThat(node.run("--input empty --output result cat:empty").ok().error())
                .contains("0 files in result/");
        assertThat(network.files.resolve("result")).isEmptyDirectory();
    }

    @Test
    void an_input_that_exceeds_the_memory_names_the_limit() throws Exception {
        network.write("large", "x".repeat(2 << 20));
        assertNotRun(node.run("--input large --memory 1"), "more than 1 MiB. Raise --memory");
        assertThat(node.wasm.runs).hasValue(0);
    }

    @Test
    void an_input_that_changes_while_it_is_added_is_refused() throws Exception {
        Path file = network.files.resolve("books/a b");
        Cid before = node.content.cidOf(file);
        network.write("books/a b", "changed");
        try (ContentPins.Holding holding = node.jobs.pins.holding()) {
            assertThatThrownBy(() -> holding.add(file, before)).hasMessageContaining("changed while it was added");
        }
        assertThat(node.pins()).isEmpty();
    }

    @Test
    void a_remote_caller_can_name_cids_but_no_files() throws Exception {
        Cid program = node.content.add(new ByteArrayInputStream("module".getBytes(UTF_8)));
        assertNotRun(node.job("submit program.wasm"), "Invalid CID");
        assertNotRun(node.job("submit " + program + " --input data=books"), "Invalid CID");
        assertNotRun(node.job("submit " + program + " --input " + program), "has no name");
        String job = node.job("submit %s --input data=%s --json cat:data".formatted(program, program))
                .ok()
                .json()
                .getString("id");
        assertThat(node.job("logs -f " + job).out()).isEqualTo("module");

        assertThat(node.job("remove " + job).error()).contains("Nothing was changed");
        node.job("remove --yes " + job).ok();
        assertThat(node.pins()).isEmpty();
        assertThat(node.content.unpin(program)).as("the operator's pin stays").isTrue();
    }

    @Test
    void an_image_requires_full_access_and_is_cached_only_on_request() throws Exception {
        var caller = new Caller();
        caller.access = Access.STANDARD;
        assertNotRun(node.job(caller, List.of("submit", "--image", "alpine")), "requires full access");
        for (String option : List.of("", "", "--cache ")) {
            assertThat(node.job("run --image alpine " + option + "-- print:a print:b")
                            .ok()
                            .out())
                    .isEqualTo("ab");
        }
        assertThat(node.images.runs).hasValue(2);
    }

    @Test
    void an_interrupt_of_the_command_cancels_the_job() throws Exception {
        var caller = new Caller();
        var command = new FutureTask<>(() -> node.job(caller, List.of("run", "program.wasm", "print:early", "pause")));
        Thread.ofVirtual().start(command);
        await().until(() -> caller.out.toString(UTF_8).equals("early"));
        command.cancel(true);
        await().until(() -> node.jobs.queue.list().getFirst().state() == JobState.CANCELLED
                && node.wasm.running.get() == 0
                && node.pins().isEmpty());
    }

    @Test
    void a_job_fails_at_its_deadline() throws Exception {
        assertNotRun(node.run("--deadline 1 pause"), "The deadline passed");
    }

    @Test
    void a_replay_compares_the_outcomes() throws Exception {
        JSONObject job = node.run("--json print:a").ok().json();
        assertThat(node.job("replay " + job.getString("id")).out())
                .isEqualTo("The replay on oak gave the same outcome.");
        node.wasm.forgery = "b";
        Answer differing = node.job("replay " + job.getJSONArray("results").getString(0));
        assertThat(differing.exit()).isEqualTo(1);
        assertThat(differing.error()).contains("The replay has different output.");
    }

    @Test
    void a_restart_resumes_open_jobs_and_keeps_the_history_and_the_cache() throws Exception {
        node.run("print:done").ok();
        String cancelled = node.detach("print:cancelled pause");
        node.job("cancel " + cancelled).ok();
        String open = node.detach("--each books pause cat:item");
        String waiting = node.detach("--input data=job:" + open);
        node.jobs.store.log.compact();
        node.jobs.pins.holding().add(network.files.resolve("books/a b"));
        String leftover = ContentPins.PREFIX + node.content.cidOf(network.files.resolve("books/a b"));
        restart();

        await().until(() -> !node.pins().contains(leftover));
        node.wasm.resume.countDown();
        node.job("wait " + waiting).ok();
        assertThat(node.job("logs " + open).out()).isEqualTo("onetwo");
        assertThat(node.jobs.queue.list())
                .extracting(JobStatus::state)
                .containsExactly(JobState.SUCCEEDED, JobState.SUCCEEDED, JobState.CANCELLED, JobState.SUCCEEDED);
        assertThat(node.run("print:done").error()).startsWith("From the cache");
        assertThat(node.wasm.runs).hasValue(3);
    }

    @Test
    void the_queue_reads_and_writes_the_records_of_earlier_releases() {
        // REMOVED, of the job `ab`.
        String stored = "080512026162";
        Log log = node.stores.stores().log(QueueLog.NAME, Log.Options.DEFAULT);
        log.append(HexFormat.of().parseHex(stored));
        List<QueueRecord> read = new ArrayList<>();
        try (var queue = new QueueLog(node.capsules.capsules(), node.stores.stores(), read::stream)) {
            queue.replay(read::add);
            queue.append(read.getFirst(), () -> {});

            assertThat(read).extracting(QueueRecord::getType).containsExactly(QueueRecord.Type.REMOVED);
            assertThat(log.read(log.first(), 100))
                    .map(HexFormat.of()::formatHex)
                    .containsExactly(stored, stored);
        }
    }

    @Test
    void a_full_disk_refuses_new_jobs_and_loses_no_accepted_one() throws Exception {
        String accepted = node.detach("pause print:a");
        node.diskFull = true;
        assertNotRun(node.run("print:b"), "The job was not accepted. The disk is full.");
        node.wasm.resume.countDown();
        node.job("wait " + accepted).ok();
        await().untilAsserted(() -> assertThat(node.jobs.look().problems()).hasSize(1));
        restart();

        node.wasm.resume.countDown();
        assertThat(node.job("logs -f " + accepted).out()).isEqualTo("a");
        assertThat(node.jobs.queue.list()).hasSize(1);
    }

    @Test
    void the_history_drops_its_oldest_jobs_with_their_pins() throws Exception {
        node.settings = new JobSettings(true, Access.FULL, 0.3, Duration.ofDays(1), 1);
        node.run("--input books print:old").ok();
        node.run("print:new").ok();
        await().until(() -> node.jobs.queue.list().size() == 1 && node.pins().size() == 2);
        restart();
        assertThat(node.job("list").out().lines()).hasSize(2);
    }

    @Test
    @Tag("slow")
    void a_cid_that_nobody_has_is_an_error() throws Exception {
        Cid absent = node.content.cidOf(network.files.resolve("books"));
        assertNotRun(node.run("--input data=" + absent), "The content " + absent + " is unavailable");
        assertThat(node.pins()).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_worker_that_keeps_failing_ends_the_job_with_its_error() throws Exception {
        Answer answer = node.run("print:once crash");
        assertNotRun(answer, "The run on oak failed. The worker ended.");
        assertThat(answer.out()).isEqualTo("once");
        assertThat(node.wasm.runs).hasValue(3);
        network.awaitNothingRuns();
    }
}
