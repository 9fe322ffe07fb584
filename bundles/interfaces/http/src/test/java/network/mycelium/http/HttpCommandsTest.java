package network.mycelium.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import network.mycelium.http.access.Token;
import network.mycelium.http.access.Tokens;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `http token`: made, listed and revoked in the node's own shell only.
class HttpCommandsTest {
    @TempDir
    Path home;

    private Tokens tokens;
    private HttpCommands commands;

    @BeforeEach
    void begin() throws Exception {
        tokens = new Tokens(home.resolve("tokens"), Clock.systemUTC());
        commands = new HttpCommands(tokens, null);
    }

    private Object token(Object... words) throws Exception {
        return commands.run(
                "token",
                Arguments.parse(words, 1, 2, Set.of(), Set.of("--access", "--days"), InputStream.nullInputStream()),
                System.out);
    }

    @Test
    void a_token_reads_and_ends_unless_more_is_asked_for() throws Exception {
        assertThat(((Table) token("new", "a")).columns()).contains("token");
        Token made = tokens.list().getFirst();
        assertThat(made.access()).isEqualTo(Access.READ_ONLY);
        assertThat(made.expires()).isPresent();
        token("new", "b", "--access", "full", "--days", "0");
        assertThat(tokens.list().getLast().expires()).isEmpty();
        assertThat(((Table) token("list")).columns()).doesNotContain("token");
        assertThat(commands.names("NAME", "token", List.of("revoke"))).containsExactly("a", "b");
        token("revoke", "a");
        assertThat(tokens.list()).hasSize(1);
    }

    @Test
    void what_makes_no_sense_makes_no_token() {
        for (Object[] words : List.of(
                new Object[] {"new"},
                new Object[] {"new", "a", "--days", "-1"},
                new Object[] {"new", "a", "--days", "3651"},
                new Object[] {"new", "a", "--access", "restricted"},
                new Object[] {"new", "a", "--access", "all"},
                new Object[] {"list", "a"},
                new Object[] {"make", "a"})) {
            assertThatThrownBy(() -> token(words)).isInstanceOf(UsageException.class);
        }
        assertThat(tokens.list()).isEmpty();
    }

    @Test
    void no_token_makes_tokens() {
        assertThat(commands.commands().commands())
                .filteredOn(command -> command.name().equals("token"))
                .allMatch(Command::local);
    }
}
