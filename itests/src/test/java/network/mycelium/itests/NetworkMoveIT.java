package network.mycelium.itests;

import static network.mycelium.itests.FederatedPair.awaitConnected;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitAlive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.peer;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import network.mycelium.testkit.LiveFiles;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `network move` between two networks of real nodes.
@Tag("federation")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NetworkMoveIT {
    private static final String SECRET = "only-for-the-old-network";

    @TempDir
    Path temp;

    private TestNetwork homes;
    private TestNetwork farms;
    private NodeProcess home;
    private NodeProcess farm;
    private NodeProcess birch;
    private FederatedPair pair;

    @BeforeEach
    void networks() throws Exception {
        homes = new TestNetwork(Files.createDirectory(temp.resolve("home")));
        farms = new TestNetwork(Files.createDirectory(temp.resolve("farm")));
        home = homes.founder();
        farm = farms.founder();
        birch = homes.member(home, "birch");
        pair = new FederatedPair(home, farm);
        pair.start();
    }

    @AfterEach
    void stop() throws Exception {
        try (TestNetwork _ = farms) {
            homes.close();
        }
    }

    private static String ticket(NodeProcess issuer) throws IOException {
        return issuer.send("network", "invite").ok().out().strip();
    }

    private String refusal(NodeProcess node, String... words) throws IOException {
        var answer = node.send(
                Stream.concat(Stream.of("network", "move"), Stream.of(words)).toArray(String[]::new));
        assertThat(answer.exit()).as(answer.out()).isNotZero();
        assertThat(node.send("node", "maintenance").ok().out()).contains("Not in maintenance");
        assertThat(node.home.resolve("state/move")).doesNotExist();
        assertThat(node.send("network", "members").ok().out()).contains(peer(home));
        assertThat(node.metric("mycelium_federation_moving")).isZero();
        return answer.err();
    }

    private void awaitMoved() {
        awaitAlive(farm, "birch");
        await().atMost(SOON)
                .until(() -> birch.send("network", "members").out().contains(peer(farm))
                        && Files.notExists(birch.home.resolve("state/network-next")));
    }

    private Path former() throws IOException {
        try (Stream<Path> all = Files.list(birch.home.resolve("former"))) {
            List<Path> archives = all.toList();
            assertThat(archives).hasSize(1);
            return archives.getFirst();
        }
    }

    @Test
    void refusals_change_nothing_and_a_move_takes_only_the_key_and_the_audit_log() throws Exception {
        awaitActive(birch, "federation");
        assertThat(refusal(birch, ticket(farm))).contains("No agreement");
        pair.agree("--level", "migration");
        farm.send("federation", "update", "home", "--level", "full-bridge").ok();
        awaitConnected(birch, "full-bridge");
        assertThat(refusal(birch, ticket(farm))).contains("level full-bridge");
        farm.send("federation", "update", "home", "--level", "migration").ok();
        awaitConnected(birch, "migration");

        String used = ticket(farm);
        try (NodeProcess other = farms.node("other")) {
            other.send("network", "join", used).ok();
            other.send("network", "leave").ok();
        }
        String ticket = ticket(farm);
        assertThat(refusal(birch, used)).contains("used up");
        assertThat(refusal(birch, ticket.substring(0, ticket.length() - 9))).contains("damaged");
        assertThat(refusal(birch, ticket(home))).contains("own network");
        assertThat(refusal(birch, ticket, "--name", "founder")).contains("founder");
        assertThat(refusal(home, ticket)).contains("is an operator");

        direct(home, "spores");
        home.send("network", "label", "birch", "site=birch").ok();
        direct(home, "ipfs", "--labels", "site=birch");
        awaitActive(birch, "ipfs");
        awaitActive(birch, "spores");
        // With two voters, the group would lose its majority.
        awaitActive(homes.member(home, "cedar"), "spores");
        TestNetwork.awaitVoters(home, 3);
        home.send("spore", "put", "password", SECRET).ok();
        Path file = Files.writeString(temp.resolve("file"), SECRET);
        String cid = rows(birch, "ipfs", "add", file.toString()).getFirst().getString("cid");
        assertThat(refusal(birch, ticket)).contains("--force", cid, "stays in its network");

        String key = peer(birch);
        List<String> audit = rows(birch, "network", "audit").stream()
                .map(entry -> entry.getString("hash"))
                .toList();
        Path saved = Files.writeString(
                temp.resolve("ticket"),
                "\uFEFF" + ticket.replaceAll(".{72}", "$0\r\n") + "\r\n",
                StandardCharsets.UTF_16LE);
        birch.send("network", "move", "--ticket-file", saved.toString(), "--force")
                .ok();
        awaitMoved();

        assertThat(peer(birch)).isEqualTo(key);
        List<JSONObject> entries = rows(birch, "network", "audit");
        assertThat(entries).map(entry -> entry.getString("hash")).startsWith(audit.toArray(String[]::new));
        assertThat(entries).map(entry -> entry.getString("action")).containsSubsequence("join", "move", "join");
        assertThat(entries.toString()).doesNotContain(ticket);
        assertThat(rows(home, "network", "members"))
                .anyMatch(row -> row.getString("peer").equals(key)
                        && row.getString("state").equals("left"));
        await().untilAsserted(() -> assertThat(rows(home, "spore", "members"))
                .extracting(row -> row.getString("node"))
                .containsExactlyInAnyOrder("founder", "cedar"));
        assertThat(birch.send("component", "list").ok().out()).doesNotContain("ipfs", "spores");
        assertThat(birch.send("node", "maintenance").ok().out()).contains("Not in maintenance");
        assertThat(filesWith(SECRET)).isEmpty();

        direct(farm, "ipfs");
        awaitActive(birch, "ipfs");
        assertThat(birch.send("ipfs", "pin", "ls").ok().out()).doesNotContain(cid);

        NodeProcess archive = homes.add(NodeProcess.start(former()));
        archive.send("component", "load", "ipfs").ok();
        assertThat(archive.send("ipfs", "cat", cid).ok().out()).contains(SECRET);
        assertThat(peer(archive)).isNotEqualTo(key);
    }

    /// Those that the node uses.
    private List<Path> filesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String folder : List.of("state", "data", "cache")) {
            for (Path file : LiveFiles.under(birch.home.resolve(folder), 10)) {
                if (Files.isRegularFile(file)
                        && Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /// Kills the node as soon as it has reached a step, and starts it again.
    private void killWhen(Callable<Boolean> reached) throws Exception {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(SOON)
                .until(reached);
        birch.kill();
        try (Stream<Path> state = Files.list(birch.home.resolve("state"))) {
            System.out.println("killed with "
                    + state.map(file -> file.getFileName().toString())
                            .filter(name -> name.matches("move|reset|maintenance|network.*"))
                            .sorted()
                            .toList());
        }
        birch = homes.add(NodeProcess.launch(NodeProcess.dist(), birch.home));
    }

    @Test
    void a_move_continues_after_a_kill_at_each_step() throws Exception {
        pair.agree("--level", "migration");
        awaitConnected(birch, "migration");
        String key = peer(birch);
        String ticket = ticket(farm);
        Path state = birch.home.resolve("state");
        Path former = birch.home.resolve("former");
        NodeProcess first = birch;
        Thread.ofVirtual().start(new FutureTask<>(() -> first.send("network", "move", ticket)));

        // Each condition stays true, so a step that passes too fast is followed by a kill all the same.
        killWhen(() -> Files.exists(state.resolve("move")) || Files.exists(former));
        killWhen(() ->
                Files.readString(farm.home.resolve("state/network/audit.log")).contains("admit"));
        killWhen(() -> Files.exists(state.resolve("network-next")) || Files.exists(former));
        killWhen(() -> Files.notExists(state.resolve("network/genesis")) || Files.exists(former));
        killWhen(() -> Files.exists(state.resolve("reset")) || Files.exists(former));
        killWhen(() -> Files.exists(former));
        killWhen(() -> Files.exists(state.resolve("network/issuer")));

        birch.awaitReady();
        awaitMoved();
        assertThat(peer(birch)).isEqualTo(key);
        assertThat(rows(birch, "network", "audit"))
                .map(entry -> entry.getString("action"))
                .containsSubsequence("join", "move");
        assertThat(rows(farm, "network", "members")).hasSize(2);
        assertThat(former().resolve("state/move")).exists();
        assertThat(state.resolve("move")).doesNotExist();
    }
}
