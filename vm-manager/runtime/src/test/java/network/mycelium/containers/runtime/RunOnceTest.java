package network.mycelium.containers.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import network.mycelium.containers.run.ContainerExit;
import network.mycelium.containers.run.ContainerExit.Limit;
import network.mycelium.containers.run.ContainerRun;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.supervise.ContainerHost;
import network.mycelium.containers.runtime.supervise.Folders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RunOnceTest {
    private static final String ID = "job";
    private static final long MIB = 1 << 20;
    private static final String ENDLESS = "echo runs; sleep 1000";
    private static final ContainerRun.Limits LIMITS =
            new ContainerRun.Limits(64 * MIB, 1000, MIB, MIB, Duration.ofMinutes(2));

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();
    private final Map<String, Path> inputs = new HashMap<>();
    private ContainerRun.Limits limits = LIMITS;
    private Lab lab;
    private ContainerHost machine;
    private Runtime runtime;
    private Path result;

    @BeforeEach
    void open(@TempDir Path temp) throws Exception {
        lab = new Lab(temp);
        result = temp.resolve("result");
        machine = ContainerHost.at(temp.resolve("home"), lab.settings());
        runtime = lab.runtime();
    }

    @AfterEach
    void nothing_remains() throws Exception {
        if (runtime != null) {
            List<Path> traces = traces();
            runtime.close();
            assertThat(traces).isEmpty();
            Lab.await("no process remains", () -> lab.remains().isEmpty());
        }
    }

    private List<Path> traces() {
        return Stream.of(
                        machine.singleRuns().resolve(ID),
                        machine.runc().root().resolve(ID),
                        machine.cgroups().folder("memory", machine.group(ID)))
                .filter(Files::exists)
                .toList();
    }

    private ContainerExit run(String script) throws Exception {
        return run(lab.spec(ID, script), output);
    }

    private ContainerExit run(Builder program, OutputStream to) throws Exception {
        return runtime.runOnce(
                program, new ContainerRun("lab", List.of(), Map.of(), inputs, result, limits), to, error);
    }

    private void assertExceeds(Limit limit, String script) throws Exception {
        ContainerExit exit = run(script);
        assertThat(exit.exceeded()).as(error.toString(UTF_8)).contains(limit);
        assertThat(exit.exitCode()).isEqualTo(137);
        assertThat(result).doesNotExist();
    }

    @Test
    void it_returns_exit_code_streams_files_and_usage() throws Exception {
        Path books = Files.createDirectory(lab.folder.resolve("books"));
        Files.writeString(books.resolve("one"), "first ");
        inputs.put("my books", books);
        inputs.put("item", Files.writeString(lab.folder.resolve("item"), "second"));
        ContainerExit exit = run("""
                mkdir -p /out/a/empty; cat '/in/my books/one' /in/item >'/out/a/both files'
                dd if=/dev/zero of=/tmp/scratch bs=1M count=20 2>/dev/null
                cat; echo out; echo err >&2; exit 3""");
        assertThat(exit.exitCode()).isEqualTo(3);
        assertThat(exit.exceeded()).isEmpty();
        assertThat(output.toString(UTF_8)).isEqualTo("out\n");
        assertThat(error.toString(UTF_8)).isEqualTo("err\n");
        assertThat(result.resolve("a/both files")).hasContent("first second");
        assertThat(result.resolve("a/empty")).isEmptyDirectory();
        assertThat(exit.cpuTime()).isPositive();
        assertThat(exit.memoryBytes()).isBetween(20 * MIB, 64 * MIB);
    }

    @Test
    void it_has_no_network_a_cpu_quota_and_read_only_inputs() throws Exception {
        limits = new ContainerRun.Limits(64 * MIB, 500, MIB, MIB, LIMITS.time());
        inputs.put("data", Files.createDirectory(lab.folder.resolve("data")));
        run("""
                ls /sys/class/net; touch /in/new /in/data/new
                cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu/cpu.cfs_quota_us 2>/dev/null""");
        assertThat(output.toString(UTF_8)).startsWith("lo\n50000");
        assertThat(error.toString(UTF_8)).contains("/in/new: Read-only", "/in/data/new: Read-only");
    }

    @Test
    void a_user_other_than_root_can_write_out() throws Exception {
        run(lab.spec(ID, "id -u >/out/user").user("web"), output);
        assertThat(result.resolve("user")).hasContent("33");
    }

    @Test
    void links_and_special_files_are_skipped_and_modes_are_dropped() throws Exception {
        Path secret = Files.writeString(lab.folder.resolve("secret"), "of the host");
        ContainerExit exit = run("""
                cd /out; ln -s %s file; ln -s .. up; busybox mkfifo pipe
                echo x >kept; busybox chmod 4777 kept""".formatted(secret));
        assertThat(exit.exitCode()).isZero();
        assertThat(exit.skipped()).containsExactly("file", "pipe", "up");
        assertThat(Folders.within(result)).containsExactly(result.resolve("kept"));
        assertThat((int) Files.getAttribute(result.resolve("kept"), "unix:mode") & 04111)
                .isZero();
    }

    @Test
    void an_input_that_is_a_link_is_refused() throws Exception {
        inputs.put("link", Files.createSymbolicLink(lab.folder.resolve("link"), lab.layer));
        assertThatThrownBy(() -> run("ls /in/link"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("The input link is not a file or a directory.");
    }

    @Test
    void out_takes_its_limit_and_not_a_byte_more() throws Exception {
        assertExceeds(Limit.FILE_BYTES, "head -c 1048577 /dev/zero >/out/file");
        assertThat(run("head -c 1048576 /dev/zero >/out/file").exceeded()).isEmpty();
        assertThat(result.resolve("file")).hasSize(MIB);
    }

    @Test
    void a_full_out_ends_a_program_that_ignores_the_error() throws Exception {
        assertExceeds(Limit.FILE_BYTES, "yes >/out/file; sleep 1000");
    }

    @Test
    void sparse_files_and_hard_links_count_with_their_full_size() throws Exception {
        assertExceeds(Limit.FILE_BYTES, "dd if=/dev/zero of=/out/sparse bs=1M seek=1000000 count=0");
        assertExceeds(Limit.FILE_BYTES, "head -c 600000 /dev/zero >/out/a; ln /out/a /out/b");
    }

    @Test
    void out_limits_the_number_of_files_and_the_length_of_paths() throws Exception {
        limits = new ContainerRun.Limits(256 * MIB, 1000, MIB, MIB, LIMITS.time());
        assertExceeds(Limit.FILE_COUNT, "i=0; while true >/out/$i; do i=$((i + 1)); done");
        assertExceeds(Limit.PATH_LENGTH, "mkdir -p /out/" + "directory/".repeat(110));
    }

    @Test
    void the_kernel_kills_a_program_that_exceeds_its_memory() throws Exception {
        assertExceeds(Limit.MEMORY, "exec dd if=/dev/zero of=/dev/null bs=200M count=1");
    }

    @Test
    void a_killed_child_is_reported_although_its_parent_succeeds() throws Exception {
        assertExceeds(Limit.MEMORY, "dd if=/dev/zero of=/dev/null bs=200M count=1; exit 0");
    }

    @Test
    void files_in_the_root_count_as_memory() throws Exception {
        assertExceeds(Limit.MEMORY, "cat /dev/zero >/tmp/file");
    }

    @Test
    void endless_output_is_cut_at_the_limit() throws Exception {
        assertExceeds(Limit.OUTPUT, "yes & yes >&2");
        assertThat(output.size() + error.size()).isEqualTo(MIB);
    }

    @Test
    void the_time_limit_holds_while_the_container_starts_and_later() throws Exception {
        for (long millis : List.of(1L, 1200L)) {
            limits = new ContainerRun.Limits(64 * MIB, 1000, MIB, MIB, Duration.ofMillis(millis));
            assertExceeds(Limit.TIME, ENDLESS);
        }
    }

    @Test
    void a_missing_program_or_user_is_named() {
        assertThatThrownBy(() -> run(ContainerSpec.of(ID, List.of(lab.layer), List.of("ffmpeg")), output))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("The image cannot run \"ffmpeg\": executable file not found in $PATH.");
        assertThatThrownBy(() -> run(lab.spec(ID, "id").user("nobody"), output))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no user or group \"nobody\"");
    }

    @Test
    void a_missing_runc_is_a_fault_of_the_host() {
        runtime.use("no-such-runc");
        assertThatThrownBy(() -> run("id")).isInstanceOf(RuntimeFault.class).hasMessageContaining("did not start");
    }

    @Test
    void a_stream_that_fails_ends_the_container() throws Exception {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        assertThatThrownBy(() -> run(lab.spec(ID, "yes"), closed)).hasMessage("Stream closed");
    }

    private record Background(Thread thread, FutureTask<ContainerExit> exit) {}

    /// Returns once the first output has arrived, which also shows that it is streamed.
    private Background endless() throws Exception {
        var exit = new FutureTask<>(() -> run(ENDLESS));
        var background = new Background(Thread.ofVirtual().start(exit), exit);
        Lab.await("the first output", () -> output.size() > 0);
        return background;
    }

    @Test
    void an_interrupt_removes_the_container() throws Exception {
        Background running = endless();
        running.thread().interrupt();
        assertThatThrownBy(running.exit()::get).hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void closing_the_runtime_fails_the_run() throws Exception {
        Background running = endless();
        runtime.leave();
        assertThatThrownBy(running.exit()::get).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void a_killed_supervisor_fails_the_run() throws Exception {
        Background running = endless();
        supervisors().forEach(ProcessHandle::destroyForcibly);
        assertThatThrownBy(running.exit()::get).hasCauseInstanceOf(IOException.class);
    }

    private List<ProcessHandle> supervisors() {
        return machine.supervisors("once", machine.singleRuns().resolve(ID));
    }

    @Test
    void the_container_ends_with_a_killed_node() throws Exception {
        startNode().destroyForcibly().waitFor();
        Lab.await("the removal", () -> traces().isEmpty() && supervisors().isEmpty());
        runtime = lab.runtime();
    }

    @Test
    void the_next_start_removes_a_container_whose_supervisor_was_killed_with_the_node() throws Exception {
        Process node = startNode();
        NodeProcess.signal(node.toHandle(), "STOP");
        supervisors().forEach(ProcessHandle::destroyForcibly);
        node.destroyForcibly().waitFor();
        assertThat(traces()).hasSize(3);
        runtime = lab.runtime();
        assertThat(traces()).isEmpty();
    }

    private Process startNode() throws Exception {
        runtime.close();
        Process node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        EndlessRun.class.getName(),
                        lab.folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(node.inputReader(UTF_8).readLine()).isEqualTo("runs");
        return node;
    }

    /// A node process that runs one container until it is killed.
    static final class EndlessRun {
        private EndlessRun() {}

        public static void main(String[] args) throws Exception {
            var lab = new Lab(Path.of(args[0]), true);
            var run = new ContainerRun("lab", List.of(), Map.of(), Map.of(), lab.folder.resolve("result"), LIMITS);
            lab.runtime().runOnce(lab.spec(ID, ENDLESS), run, System.out, System.err);
        }
    }
}
