package network.mycelium.trust.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustCommandsTest {
    @TempDir
    Path folder;

    private TestTrust node;
    private TestCommands shell;

    @BeforeEach
    void start() {
        node = new TestTrust(folder);
        node.member(2, "oak", TestTrust.peer(2));
        shell = new TestCommands(new TrustCommands(node.trust, node.identity));
    }

    @Test
    void what_was_seen_is_reported_listed_and_explained() {
        assertThat(shell.run("trust", "list").out()).contains("oak", "0.5", "0.24");
        assertThat(shell.run("trust", "report", "oak", "accuracy", "wrong", "sent other bytes")
                        .out())
                .contains("The score of oak is now 0.45");
        assertThat(shell.run("trust", "report", "oak", "accuracy", "wrong", "sent other bytes")
                        .out())
                .contains("less than a minute ago");
        assertThat(shell.run("trust", "why", "oak").out()).contains("score", "0.45", "sent other bytes", "wrong");
        assertThat(shell.run("trust", "why", "oak", "--json").out())
                .contains("\"lowerBound\":", "\"what\":\"sent other bytes\"");
    }

    @Test
    void the_network_limits_what_single_nodes_think() {
        Map<String, byte[]> said = new HashMap<>();
        Statements statements = Fakes.of(
                Statements.class,
                Map.of(
                        "publish", Fakes.doing(a -> said.put(a.get(0) + " " + a.get(1), (byte[]) a.get(2))),
                        "proposals", a -> List.of(),
                        "find",
                                a -> Optional.ofNullable(said.get(a.get(0) + " " + a.get(1)))
                                        .map(body -> new Statement(
                                                "trust", "", 1, node.now, Statement.NEVER, body, List.of()))));
        node.trust.statements = statements;
        ((TrustCommands) shell.group()).statements = statements;
        assertThat(shell.run("trust", "limit", "oak", "0.1", "it served altered files")
                        .exit())
                .isZero();
        assertThat(node.trust.of(TestTrust.peer(2)))
                .satisfies(standing -> assertThat(standing.score()).isEqualTo(0.1))
                .satisfies(standing -> assertThat(standing.lowerBound()).isEqualTo(0.1));
        assertThat(shell.run("trust", "limit", "oak", "NaN", "x").exit()).isNotZero();
        assertThat(shell.run("trust", "limit", "oak", "1.5", "x").err()).contains("0 to 1");
        assertThat(shell.run("trust", "limit", "oak", "1", "it was a mistake").err())
                .isEmpty();
        assertThat(node.trust.of(TestTrust.peer(2)).score()).isEqualTo(0.5);
        said.replaceAll((register, body) -> new byte[] {1, 2});
        assertThat(node.trust.of(TestTrust.peer(2)).score()).isEqualTo(0.5);
    }

    @Test
    void somebody_is_named_by_name_id_or_publishers_key() {
        PeerId stranger = TestTrust.peer(7);
        assertThat(shell.run("trust", "why", stranger.toString()).out()).contains(stranger.toString());
        assertThat(shell.run("trust", "why", "ed25519:" + "A".repeat(43)).exit())
                .isZero();
        assertThat(shell.run("trust", "why", "elm").err()).contains("There is no member elm");
        assertThat(shell.run("trust", "why", "ed25519:AA").err()).contains("Invalid publisher key");
    }

    @Test
    void words_that_it_does_not_know_are_told_with_those_that_it_does() {
        assertThat(shell.run("trust", "report", "oak", "looks", "wrong", "x"))
                .satisfies(answer -> assertThat(answer.exit()).isEqualTo(64))
                .satisfies(answer -> assertThat(answer.err()).contains("reliability, accuracy"));
        assertThat(shell.run("trust", "report", "oak", "Accuracy", "ABSENT", "x")
                        .exit())
                .isZero();
        assertThat(shell.group().names("WHO", "why", List.of())).containsExactly("oak");
    }

    @Test
    void a_cut_list_of_evidence_says_so_and_can_be_paged() {
        shell.run("trust", "report", "oak", "accuracy", "wrong", "first");
        shell.run("trust", "report", "oak", "reliability", "absent", "second");

        assertThat(shell.run("trust", "why", "oak", "--limit", "1").out())
                .contains("second", "1 more: add --offset 1")
                .doesNotContain("first");
        assertThat(shell.run("trust", "why", "oak", "--offset", "1").out())
                .contains("first")
                .doesNotContain("second", "more");
    }
}
