package network.mycelium.testkit.conditions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Times are only lower bounds here, which a busy host cannot break.
class ProcessConditionsTest {
    private record Run(String output, Duration time) {}

    private static Run run(Condition condition, String... words) throws IOException {
        Optional<String> missing = ProcessConditions.missing(Set.of(condition));
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        try (var conditions = new ProcessConditions(Set.of(condition))) {
            List<String> command = new ArrayList<>(conditions.prefix());
            command.addAll(List.of(words));
            long begin = System.nanoTime();
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue()).as(output).isZero();
            return new Run(output, Duration.ofNanos(System.nanoTime() - begin));
        }
    }

    @Test
    void names_are_parsed_and_an_unknown_one_is_refused() {
        assertThat(Condition.parse(" small, Home,")).containsExactly(Condition.SMALL, Condition.HOME);
        assertThatThrownBy(() -> Condition.parse("small,tiny"))
                .hasMessage("Invalid condition \"tiny\": expected one of [small, busy, card, home, thin, v6].");
    }

    @Test
    void a_small_process_gets_a_tenth_of_a_cpu_and_leaves_no_cgroup() throws IOException {
        // The fields 14 and 15 are the CPU time, in hundredths of a second.
        String spin = "until set -- $(cat /proc/$$/stat); [ $((${14} + ${15})) -ge 10 ]; do"
                + " i=0; while [ $i -lt 2000 ]; do i=$((i + 1)); done; done; grep -om 1 'lab-.*' /proc/self/cgroup";
        Run run = run(Condition.SMALL, "sh", "-c", spin);
        assertThat(run.time()).isGreaterThan(Duration.ofMillis(600));
        assertThat(run.output()).startsWith("lab-");
        // Other tests' cgroups may vanish during the search.
        Process find = new ProcessBuilder(
                        "find", "/sys/fs/cgroup", "-name", run.output().strip())
                .start();
        assertThat(find.getInputStream().readAllBytes()).isEmpty();
    }

    @Test
    void a_sync_on_a_card_takes_50_ms(@TempDir Path temp) throws IOException {
        String syncs = "for i in 1 2 3 4 5; do dd if=/dev/zero of=\"$0\" count=1 conv=fsync; done";
        assertThat(run(Condition.CARD, "sh", "-c", syncs, temp.resolve("file").toString())
                        .time())
                .isGreaterThan(Duration.ofMillis(250));
    }
}
