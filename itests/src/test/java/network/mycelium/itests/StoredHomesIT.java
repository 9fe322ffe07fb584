package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitAlive;
import static network.mycelium.testkit.TestNetwork.peer;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens homes and backups that earlier releases wrote ten years ago; `itests/fixtures/record` says what is in
/// them. They remember each other's addresses, so they run on hosts of their own.
@Tag("recovery")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ParameterizedClass
@ValueSource(ints = {2, 3})
class StoredHomesIT {
    private static final List<String> NAMES = List.of("founder", "member");

    @Parameter
    int format;

    @TempDir
    Path temp;

    private final Properties expected = new Properties();
    private Laboratory laboratory;
    private TestNetwork network;

    @BeforeEach
    void unpack() throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        Path archive = ForeignPeers.checkout().resolve("itests/fixtures/format-%d.tar.gz".formatted(format));
        CleanRoot.run("tar", "-C", temp, "-xzf", archive).ok();
        try (Reader in = Files.newBufferedReader(temp.resolve("expected.properties"))) {
            expected.load(in);
        }
        laboratory = new Laboratory(temp, NAMES.size());
        network = new TestNetwork(temp);
    }

    @AfterEach
    void close() throws Exception {
        if (network != null) {
            try (var _ = laboratory) {
                network.close();
            }
        }
    }

    /// Another key signed the distribution that wrote the homes.
    private NodeProcess boot(String name, Path home) throws IOException {
        List<String> host = laboratory.host(NAMES.indexOf(name)).prefix();
        return network.add(
                NodeProcess.launch(host, Core.dist(), home, "--accept-core").awaitReady());
    }

    private static String out(NodeProcess node, String... words) throws IOException {
        return node.send(words).ok().out();
    }

    private void assertIsTheSameMember(NodeProcess node, String name) throws IOException {
        assertThat(peer(node)).isEqualTo(expected.get(name + ".peer"));
        assertThat(out(node, "network", "directives")).contains("spores", "ipfs", "patience.seconds=17");
        awaitActive(node, "spores");
        awaitActive(node, "ipfs");
    }

    private static void assertHasTheFoundersOwn(NodeProcess founder) throws IOException {
        assertThat(out(founder, "node", "config", "network.mycelium.libp2p")).containsPattern("max.connections +77 ");
        awaitActive(founder, "greeter");
        awaitActive(founder, "http");
        assertThat(out(founder, "http", "token", "list")).contains("monitor", "read-only");
    }

    @Test
    void homes_have_their_network_settings_components_keys_pins_volume_and_disk() throws Exception {
        NodeProcess founder = boot("founder", temp.resolve("founder"));
        NodeProcess member = boot("member", temp.resolve("member"));
        Map<String, NodeProcess> nodes = Map.of("founder", founder, "member", member);
        assertHasTheFoundersOwn(founder);
        for (String name : NAMES) {
            NodeProcess node = nodes.get(name);
            assertIsTheSameMember(node, name);
            String cid = expected.getProperty(name + ".cid");
            assertThat(out(node, "ipfs", "pin", "ls")).contains(cid, name + ".txt");
            out(node, "ipfs", "gc");
            assertThat(out(node, "ipfs", "cat", cid).strip())
                    .isEqualTo(IntStream.rangeClosed(1, 500)
                            .mapToObj(line -> name + " " + line)
                            .collect(Collectors.joining("\n")));
        }

        awaitAlive(founder, "member");
        awaitAlive(member, "founder");
        assertThat(out(founder, "network", "members")).contains("site=cellar");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(out(member, "spore", "members")).contains("leads"));
        assertThat(rows(member, "spore", "get", "greeting").getFirst().getString("value"))
                .isEqualTo("Grüße");
        assertThat(rows(member, "spore", "get", "deleted", "--prefix")).isEmpty();

        UpgradedWorkloads.assertKept(founder, List.of("written by format " + format), expected.getProperty("stamp"));
    }

    @Test
    void backups_are_restored_also_with_a_passphrase_that_was_misread() throws Exception {
        for (String name : NAMES) {
            Path home = temp.resolve(name + ".restored");
            Path passphrase = temp.resolve(name.equals("founder") || format > 2 ? "passphrase" : "passphrase-1251");
            InstalledDistribution.execute(
                            Map.of("JAVA_HOME", System.getProperty("java.home")),
                            Core.dist().resolve("mycelium"),
                            "restore",
                            temp.resolve(name + ".backup"),
                            "--home",
                            home,
                            "--passphrase-file",
                            passphrase)
                    .ok();
            NodeProcess node = boot(name, home);
            assertIsTheSameMember(node, name);
            if (name.equals("founder")) {
                assertHasTheFoundersOwn(node);
            }
        }
    }
}
