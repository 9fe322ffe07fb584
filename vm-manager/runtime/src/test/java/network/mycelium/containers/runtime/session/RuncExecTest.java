package network.mycelium.containers.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuncExecTest {
    @TempDir
    Path temp;

    /// @param script stands for runc, and gets the file for the command's process ID
    private boolean endsInTime(String script) throws Exception {
        Path pid = temp.resolve("pid");
        try (RuncExec exec =
                RuncExec.start(List.of("sh", "-c", script, pid.toString()), Optional.empty(), true, List.of(pid))) {
            return exec.ends(Duration.ofMillis(20));
        }
    }

    @Test
    void the_time_before_the_command_starts_does_not_count() throws Exception {
        assertThat(endsInTime("sleep 0.3")).isTrue();
    }

    @Test
    void a_command_that_has_started_times_out() throws Exception {
        assertThat(endsInTime("echo $$ >$0.new; mv $0.new $0; exec cat")).isFalse();
    }
}
