package network.mycelium.containers.provider.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretCommandsTest {
    private static final String VALUE = "correct horse";

    @TempDir
    Path temp;

    private final Sealed sealed = new Sealed();
    private final SecretCommands group = new SecretCommands();
    private final TestCommands commands = new TestCommands(group);
    private Path file;

    @BeforeEach
    void member() throws Exception {
        group.sealed = sealed;
        file = Files.writeString(temp.resolve("value"), VALUE);
    }

    private Answer ok(String... words) {
        Answer answer = commands.run(words);
        assertThat(answer.err()).isEmpty();
        return answer;
    }

    @Test
    void a_secret_comes_from_a_file_and_is_never_shown() throws Exception {
        ok("container", "secret", "set", "db", "--file", file.toString(), "--roles", "a,b", "--labels", "zone=x");
        assertThat(sealed.read(SealedStatements.SECRET, "db")).isEqualTo(VALUE.getBytes(UTF_8));
        assertThat(sealed.readers(SealedStatements.SECRET, "db"))
                .isEqualTo(new Readers(Access.STANDARD, List.of("a", "b"), Map.of("zone", "x")));
        for (Answer answer : List.of(
                ok("container", "secret", "list"),
                ok("container", "secret", "list", "--json"),
                commands.run("container", "secret", "get", "db"))) {
            assertThat(answer.out() + answer.err()).doesNotContain(VALUE);
        }
        assertThat(ok("container", "secret", "list").out()).contains("db").contains("standard, a or b, zone=x");
        ok("container", "secret", "remove", "db");
        assertThat(ok("container", "secret", "list").out()).contains("(none)");
    }

    @Test
    void configuration_is_shown_to_who_may_read_it() {
        ok("container", "config", "set", "motd", "--file", file.toString());
        assertThat(ok("container", "config", "get", "motd").out().strip()).isEqualTo(VALUE);
        assertThat(commands.run("container", "secret", "remove", "motd").exit()).isOne();
    }

    @Test
    void two_secrets_by_chance_differ() throws Exception {
        ok("container", "secret", "set", "one", "--random");
        ok("container", "secret", "set", "two", "--random");
        assertThat(sealed.read(SealedStatements.SECRET, "one"))
                .hasSize(43)
                .isNotEqualTo(sealed.read(SealedStatements.SECRET, "two"));
    }

    @Test
    void what_makes_no_sense_is_refused() throws Exception {
        Files.write(file, new byte[SealedStatements.MAX_CONTENT + 1]);
        assertThat(commands.run("container", "secret", "set", "db", "--file", file.toString())
                        .err())
                .contains("more than 32768 bytes");
        assertThat(commands.run("container", "secret", "set", "../db", "--random")
                        .exit())
                .isEqualTo(64);
        assertThat(commands.run("container", "secret", "set", "db").exit()).isEqualTo(64);
        assertThat(commands.run("container", "secret", "show").exit()).isEqualTo(64);
        assertThat(commands.run("container", "secret", "set", "db", "--value", "x")
                        .exit())
                .isEqualTo(64);
        group.sealed = null;
        assertThat(commands.run("container", "secret", "list").err()).contains("belongs to no network");
    }
}
