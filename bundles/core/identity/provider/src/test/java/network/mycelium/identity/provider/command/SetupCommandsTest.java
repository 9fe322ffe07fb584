package network.mycelium.identity.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.Host;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetupCommandsTest {
    private static final String TICKET = "mycelium2-abc";

    @TempDir
    Path temp;

    private final List<String> presented = new ArrayList<>();

    private String join(String content, String charset) throws IOException {
        Path file = Files.writeString(temp.resolve("ticket.txt"), content, Charset.forName(charset));
        var identity = Fakes.of(NetworkIdentity.class, Map.of("join", a -> {
            presented.add((String) a.getFirst());
            throw new IllegalStateException("The issuer is unreachable.");
        }));
        var host = Fakes.of(Host.class, Map.of("id", a -> Keys.envelopes(1).self()));
        return new TestCommands(new SetupCommands(temp, identity, host))
                .run("network", "join", "--ticket-file", file.toString())
                .err();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void blank_lines_and_spaces_around_a_ticket_are_ignored(String charset) throws IOException {
        join("\uFEFF\r\n \r\n  " + TICKET + " \t\r\n\r\n", charset);
        assertThat(presented).containsExactly(TICKET);
    }

    @Test
    void a_ticket_is_found_among_other_lines() throws IOException {
        join("# For birch\n" + TICKET + "\nValid for a day.\n", "UTF-8");
        assertThat(SeedText.parse(presented.getFirst()).ticket()).contains(TICKET);
    }

    @Test
    void a_blank_file_has_no_ticket() throws IOException {
        assertThat(join("\n \n", "UTF-8")).startsWith("Missing ticket");
        assertThat(presented).isEmpty();
    }

    @Test
    void the_policy_exists_before_the_join_and_is_gone_if_that_fails() {
        List<Boolean> existed = new ArrayList<>();
        var identity = Fakes.of(NetworkIdentity.class, Map.of("network", _ -> Optional.empty(), "join", _ -> {
            existed.add(OwnerPolicy.read(temp).isPresent());
            throw new IllegalStateException("The issuer is unreachable.");
        }));
        var host = Fakes.of(Host.class, Map.of("id", a -> Keys.envelopes(1).self()));

        new TestCommands(new SetupCommands(temp, identity, host)).run("network", "join", TICKET, "--lend-only");

        assertThat(existed).containsExactly(true);
        assertThat(OwnerPolicy.read(temp)).isEmpty();
    }
}
