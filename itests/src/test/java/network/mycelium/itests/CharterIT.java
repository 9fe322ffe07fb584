package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.address;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.peer;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Who speaks for a network, on nodes of the distribution: a charter signed away from the network, and a lone founder
/// whose machine is lost.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("network")
class CharterIT {
    @TempDir
    Path temp;

    private TestNetwork network;

    @BeforeEach
    void begin() {
        network = new TestNetwork(temp);
    }

    @AfterEach
    void close() throws Exception {
        network.close();
    }

    /// `mycelium sign`, on a machine where no node runs.
    private static String signAway(String... words) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(Core.dist().resolve("mycelium").toString(), "sign"));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }

    @Test
    void a_charter_is_signed_by_a_code_where_no_node_runs() throws Exception {
        NodeProcess founder = network.founder();
        String exported = temp.resolve("exported").toString();
        Path code = Files.writeString(
                temp.resolve("code"),
                Files.readAllLines(Path.of(network.codes())).getFirst());
        assertThat(founder.send("network", "charter", "rule", "directive", "1")
                        .ok()
                        .out())
                .contains("needs more signatures (1)");
        String hash = rows(founder, "network", "charter", "log").stream()
                .filter(row -> !row.getString("state").equals("holds"))
                .map(row -> row.getString("hash"))
                .findFirst()
                .orElseThrow();
        founder.send("network", "charter", "export", hash, exported).ok();
        founder.kill();

        assertThat(signAway(exported)).contains("founder ", "directive: 1");
        signAway(exported, "--code", code.toString());

        NodeProcess again = network.node("founder");
        assertThat(again.send("network", "charter", "import", exported).ok().out())
                .contains("is in effect");
        assertThat(again.send("network", "charter", "import", code.toString()).err())
                .contains("Invalid export file");
        assertThat(again.send("network", "charter").ok().out()).contains("directive: 1");
    }

    @Test
    void a_second_operator_keeps_all_statements_and_each_change_is_then_one_proposal() throws Exception {
        NodeProcess founder = network.founder();
        NodeProcess nas = network.member(founder, "nas");
        direct(founder, "greeter");
        for (int i = 0; i < 20; i++) {
            founder.send("network", "role", "r" + i, "greeter").ok();
        }
        Path code = Files.writeString(
                temp.resolve("code"),
                Files.readAllLines(Path.of(network.codes())).getFirst());

        founder.send("network", "charter", "add", "nas", "--code", code.toString())
                .ok();
        nas.await("the charter")
                .until(() -> rows(nas, "network", "members").stream()
                        .allMatch(row -> row.getString("access").equals("full")));
        assertThat(rows(nas, "network", "roles")).hasSize(20);
        assertThat(rows(founder, "network", "roles")).hasSize(20);

        // Its number is 1 under both charters.
        Path file = Files.writeString(temp.resolve("state.yaml"), "{name: test, directives: {greeter: {on: 1}}}");
        founder.send("network", "apply", file.toString(), "--yes").ok();
        assertThat(rows(founder, "network", "proposals"))
                .filteredOn(row -> row.getString("kind").equals("directive"))
                .hasSize(1);
    }

    @Test
    void a_founder_whose_machine_is_lost_comes_back_by_its_codes() throws Exception {
        NodeProcess founder = network.founder();
        NodeProcess member = network.member(founder, "member");
        direct(founder, "greeter");
        await().atMost(SOON).until(() -> loaded(member, "greeter"));
        String lost = peer(founder);
        String genesis = temp.resolve("genesis").toString();
        founder.send("network", "genesis", genesis).ok();
        founder.kill();

        NodeProcess anew = network.node("anew");
        List<String> codes = Files.readAllLines(Path.of(network.codes()));
        Path one = Files.writeString(temp.resolve("one"), codes.getFirst());
        assertThat(recover(anew, genesis, member, one).exit()).isNotZero();
        recover(anew, genesis, member, Path.of(network.codes())).ok();
        await().atMost(SOON).until(() -> loaded(anew, "greeter"));
        anew.send("network", "charter", "remove", lost, "--keep", "all", "--code", one.toString())
                .ok();
        await().atMost(SOON)
                .until(() -> !member.send("network", "charter").ok().out().contains(lost));
        // What the lost one said stands, and the one that came back takes it away.
        assertThat(rows(member, "network", "directives"))
                .extracting(row -> row.getString("component"))
                .contains("greeter");
        anew.send("network", "undirect", "greeter").ok();
        await().atMost(SOON).until(() -> !loaded(member, "greeter"));
    }

    @Test
    void what_was_directed_before_the_pinned_charter_stands_after_a_restart() throws Exception {
        NodeProcess founder = network.founder();
        founder.send("network", "direct", "greeter", "--on", "none", "--force").ok();
        founder.send("network", "charter", "rule", "task", "1", "--code", network.codes())
                .ok();
        String hash = rows(founder, "network", "charter", "log").getLast().getString("hash");
        founder.send("network", "charter", "pin", hash).ok();
        founder.kill();
        NodeProcess again = network.node("founder");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(again, "network", "directives"))
                        .extracting(row -> row.getString("component"))
                        .contains("greeter"));
    }

    private static NodeProcess.Answer recover(NodeProcess node, String genesis, NodeProcess member, Path codes)
            throws Exception {
        return node.send(
                "network", "recover-network", genesis, address(member), "--name", "anew", "--code", codes.toString());
    }

    private static boolean loaded(NodeProcess node, String component) throws Exception {
        for (JSONObject row : rows(node, "component", "list")) {
            if (row.getString("name").equals(component)
                    && row.getString("state").equals("ACTIVE")) {
                return true;
            }
        }
        return false;
    }
}
