package network.mycelium.shell.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.node.login.Login;
import network.mycelium.node.login.LoginPlace;
import network.mycelium.shell.Shell;
import network.mycelium.shell.ssh.PlaceSession.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Logins to a place that runs programs of this machine.
@Timeout(300)
class PlaceSessionTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();
    private final List<String> record = new ArrayList<>();
    private final Places places = new Places();
    private boolean recordIsFull;

    private record Program(Process process) implements Login {
        @Override
        public OutputStream in() {
            return process.getOutputStream();
        }

        @Override
        public InputStream out() {
            return process.getInputStream();
        }

        @Override
        public InputStream error() {
            return process.getErrorStream();
        }

        @Override
        public void resize(int columns, int rows) {}

        @Override
        public int await() throws InterruptedException {
            return process.waitFor();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    private static final class Machine implements LoginPlace {
        @Override
        public boolean has(String name) {
            return name.equals("web");
        }

        @Override
        public Access access() {
            return Access.FULL;
        }

        @Override
        public Login begin(String name, String command, Optional<Screen> screen) throws IOException {
            if (command.equals("fail")) {
                throw new IOException("It has no shell.");
            }
            return new Program(new ProcessBuilder("sh", "-c", command).start());
        }
    }

    PlaceSessionTest() {
        places.all = List.of(new Machine());
        places.recorders = List.of(new CommandRecorder() {
            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void note(String caller, String key, String command, String outcome) throws IOException {
                if (recordIsFull) {
                    throw new IOException("the disk is full");
                }
                record.add("%s %s: %s".formatted(key, command, outcome));
            }
        });
    }

    private int run(Access access, String command, String input) throws IOException {
        var user = new Shell.User("alice", "SHA256:x", access, Shell.Origin.SSH);
        var streams = new Streams(new ByteArrayInputStream(input.getBytes(UTF_8)), out, error);
        LoginPlace place = places.find("web").orElseThrow();
        return new PlaceSession(places, place, "web", user, streams).run(command, Optional.empty(), login -> {});
    }

    @Test
    void input_output_errors_and_exit_code_are_carried_and_put_on_record() throws Exception {
        assertThat(run(Access.FULL, "cat; echo wrong >&2; exit 7", "typed")).isEqualTo(7);
        assertThat(out.toString(UTF_8)).isEqualTo("typed");
        assertThat(error.toString(UTF_8)).isEqualTo("wrong\n");
        assertThat(record)
                .hasSize(2)
                .allMatch(line -> line.startsWith("SHA256:x login web: ") && line.contains("exit 7"))
                .first()
                .matches(line -> line.endsWith(": begun"));
        assertThat(record.getLast()).endsWith("exit code 7");
        assertThat(places.find("node")).isEmpty();
    }

    @Test
    void who_has_less_access_stays_outside() throws Exception {
        for (Access access : List.of(Access.RESTRICTED, Access.READ_ONLY, Access.LIMITED, Access.STANDARD)) {
            assertThat(run(access, "echo in", "")).isEqualTo(126);
        }
        assertThat(out.size()).isZero();
        assertThat(error.toString(UTF_8)).contains("web takes full access, and this key has standard.");
        assertThat(record).hasSize(4).allMatch(line -> line.endsWith("refused"));
    }

    @Test
    void nobody_logs_in_off_the_record() throws Exception {
        recordIsFull = true;
        assertThat(run(Access.FULL, "echo in", "")).isEqualTo(126);
        assertThat(out.size()).isZero();
        assertThat(error.toString(UTF_8)).contains("the disk is full");
    }

    @Test
    void what_cannot_be_run_is_told() throws Exception {
        assertThat(run(Access.FULL, "fail", "")).isEqualTo(126);
        assertThat(error.toString(UTF_8)).contains("It has no shell.");
        assertThat(record.getLast()).endsWith("failed: It has no shell.");
    }
}
