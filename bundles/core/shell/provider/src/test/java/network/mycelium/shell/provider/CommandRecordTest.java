package network.mycelium.shell.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.KnownCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommandRecordTest {
    private static final User HERE = new User("me", "1000", Access.FULL, Origin.TERMINAL);
    private static final User PROGRAM = new User("monitor", "token 1", Access.FULL, Origin.HTTP);

    private final List<String> noted = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private final CommandRecord record = new CommandRecord(() -> List.of(new CommandRecorder() {
        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void note(String caller, String key, String command, String outcome) {
            noted.add(command + " " + outcome);
        }
    }));
    private final Logger log = Logger.getLogger(CommandRecord.class.getName());
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().intValue() >= Level.INFO.intValue()) {
                logged.add(new java.util.logging.SimpleFormatter().formatMessage(line));
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        log.addHandler(handler);
    }

    @AfterEach
    void end() {
        log.removeHandler(handler);
    }

    private void give(Access access, User user, String outcome) throws IOException {
        var command = new KnownCommand("test:it", "", "", access, false, true, true, "", Optional.empty(), "");
        record.begin(command, List.of("x"), user);
        record.end(command, List.of("x"), user, outcome);
    }

    @Test
    void a_program_that_only_looks_again_and_again_fills_neither_log_nor_record() throws Exception {
        give(Access.READ_ONLY, PROGRAM, CommandRecord.DONE);
        give(Access.READ_ONLY, PROGRAM, "no such thing");
        assertThat(logged).isEmpty();
        assertThat(noted).isEmpty();
    }

    @Test
    void what_a_program_changes_is_logged_and_recorded_before_and_after() throws Exception {
        give(Access.STANDARD, PROGRAM, CommandRecord.DONE);
        assertThat(logged).containsExactly("monitor (token 1) runs test:it x", "monitor (token 1) ran test:it x: done");
        assertThat(noted).containsExactly("test:it x begun", "test:it x done");
    }

    @Test
    void what_is_done_at_the_node_itself_is_logged_always() throws Exception {
        give(Access.READ_ONLY, HERE, CommandRecord.DONE);
        give(Access.READ_ONLY, HERE, "no such thing");
        assertThat(logged)
                .containsExactly(
                        "me (1000) runs test:it x",
                        "me (1000) runs test:it x",
                        "me (1000) ran test:it x: no such thing");
        assertThat(noted).isEmpty();
    }
}
