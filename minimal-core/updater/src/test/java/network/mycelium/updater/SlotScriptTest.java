package network.mycelium.updater;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How `slots.sh` starts and supervises a node.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class SlotScriptTest {
    @TempDir
    Path temp;

    private SimulatedHost host;
    private Path slots;

    @BeforeEach
    void boot() throws Exception {
        host = new SimulatedHost(temp, new TestRelease("1.0.0", "").archive());
        slots = host.home.resolve("distributions");
        host.boot();
        host.boots.clear();
    }

    private void planTrial(String node) throws Exception {
        host.published.put("2.0.0", new TestRelease("2.0.0", node).archive());
        host.wanted = Optional.of("2.0.0");
        host.steps(5);
        assertThat(slots.resolve("trial")).exists();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec sleep 600",
                "trap '' TERM; exec sleep 600",
                "trap 'echo late >%s; exit' TERM; while :; do sleep 0.01; done"
            })
    void a_version_that_hangs_is_stopped_at_the_timeout(String node) throws Exception {
        planTrial(node.formatted(slots.resolve("reason")));
        host.slots.plan(host.slots.planned().orElseThrow(), Duration.ofSeconds(1), List.of());
        host.slots.explain("component weather is FAILED");

        host.boot();

        assertThat(host.version()).isEqualTo("1.0.0");
        assertThat(host.slots.reason()).isEqualTo("it was not healthy within 1 seconds: component weather is FAILED");
    }

    @Test
    void sigterm_reaches_the_node_and_nothing_restarts() throws Exception {
        planTrial("trap 'exit 42' TERM; echo waiting; while :; do sleep 0.01; done");
        Process script = host.script().start();
        assertThat(script.inputReader().lines().anyMatch("waiting"::equals)).isTrue();

        script.toHandle().destroy();

        assertThat(script.inputReader().lines()).noneMatch(line -> line.startsWith("booted"));
        assertThat(script.waitFor()).isEqualTo(42);
        assertThat(slots.resolve("trial.1")).exists();
    }

    @Test
    void the_node_has_the_input_and_can_be_interrupted() throws Exception {
        planTrial("read -r line; echo \"got $line\"; grep SigIgn /proc/$$/status");
        Process script = host.script().start();
        try (var input = script.outputWriter()) {
            input.write("hello\n");
        }

        List<String> output = script.inputReader().lines().toList();

        assertThat(output).contains("got hello");
        assertThat(output)
                .filteredOn(line -> line.startsWith("SigIgn"))
                .singleElement()
                .satisfies(line -> assertThat(
                                Long.parseUnsignedLong(line.substring(7).strip(), 16) & 2)
                        .as("SIGINT is ignored")
                        .isZero());
    }

    @Test
    void a_node_that_asks_for_a_restart_is_started_again() throws Exception {
        planTrial("rm \"$home/distributions/trial.1\"; exit 76");

        host.boot();

        assertThat(host.boots).containsExactly("2.0.0", "1.0.0");
    }

    @Test
    void a_crash_after_the_trial_ends_the_script_with_its_code() throws Exception {
        planTrial("mv \"$home\"/distributions/{trial.1,current}; exit 70");
        Process script = host.script().start();

        assertThat(script.inputReader().lines().filter(line -> line.startsWith("booted")))
                .hasSize(1);
        assertThat(script.waitFor()).isEqualTo(70);
    }

    @Test
    void a_second_start_while_the_node_runs_counts_no_attempt() throws Exception {
        planTrial("");
        Path lock = Files.createDirectory(host.home.resolve("run")).resolve("lock");
        Files.writeString(lock, Long.toString(ProcessHandle.current().pid()));

        try (var _ = FileChannel.open(lock)) {
            host.boot();
        }
        assertThat(slots.resolve("trial")).exists();

        host.boot();
        assertThat(slots.resolve("trial.1")).exists();
    }

    @Test
    void a_distribution_that_the_operator_installs_wins_over_the_slots() throws Exception {
        planTrial("");
        host.direct("2.0.0");

        Files.writeString(host.installed.resolve("core.manifest.sig"), "another build\n");
        host.boot();

        assertThat(host.boots).containsExactly("2.0.0", "1.0.0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a", "../..\nsignature of 1.0.0\n2.0.0\n60\n", "a\nsignature of 1.0.0\n2.0.0\nx[$(:)]\n"})
    void a_damaged_entry_starts_the_installed_distribution(String entry) throws Exception {
        planTrial("");
        Files.writeString(slots.resolve("trial"), entry);
        Files.writeString(slots.resolve("current"), entry);

        host.boot();

        assertThat(host.boots).containsExactly("1.0.0");
    }
}
