package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.distribution.Assembler;
import network.mycelium.distribution.CoreArchive;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Every way of mixing format 2 and today's format on one node is refused with its reason, and loses nothing.
@Tag("recovery")
@Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FormatBoundaryIT {
    @TempDir
    Path temp;

    private EarlierRelease old;
    private TestNetwork network;
    private Path newCore;

    @BeforeEach
    void prepare() throws Exception {
        old = EarlierRelease.of(EarlierRelease.FORMAT_2);
        network = new TestNetwork(temp);
        newCore = temp.resolve("core.jar");
        CoreArchive.write(Core.dist(), "7.0.0", Assembler.releaseKey(), newCore);
    }

    @AfterEach
    void close() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private NodeProcess boot(Path dist) throws Exception {
        return network.add(NodeProcess.launch(dist, temp.resolve("home")).awaitReady());
    }

    private static String core(NodeProcess node) throws Exception {
        return new JSONObject(node.send("node", "status", "--json").ok().out()).getString("core");
    }

    @Test
    void the_old_launcher_takes_no_new_core_and_the_old_distribution_runs_no_component_of_an_upgraded_home()
            throws Exception {
        NodeProcess node = boot(old.dist());
        network.init(node);
        node.send("component", "load", "ipfs").ok();
        Path file = Files.writeString(temp.resolve("file"), "kept");
        String cid = rows(node, "ipfs", "add", file.toString()).getFirst().getString("cid");

        node.use(newCore, temp.resolve("cores"));
        assertThat(node.send("component", "load", "core@7.0.0").err())
                .contains("this node's distribution has format 2", "Upgrade the distribution instead");
        assertThat(node.home.resolve("cores")).doesNotExist();
        node.terminate();

        node = boot(Core.dist());
        awaitActive(node, "ipfs");
        node.terminate();
        byte[] journal = Files.readAllBytes(node.home.resolve("state/components.journal"));

        node = boot(old.dist());
        assertThat(rows(node, "component", "list")).isEmpty();
        NodeProcess.Answer refused = node.send("component", "load", "ipfs");
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains("a format that this version does not know", "Start the version that wrote");
        node.terminate();
        assertThat(node.home.resolve("state/components.journal")).hasBinaryContent(journal);

        node = boot(Core.dist());
        awaitActive(node, "ipfs");
        assertThat(node.send("ipfs", "cat", cid).ok().out().strip()).isEqualTo("kept");
    }

    @Test
    void a_rollback_to_a_core_of_format_2_is_refused_and_the_present_core_goes_on() throws Exception {
        NodeProcess node = boot(Core.dist());
        network.init(node);
        node.send("component", "load", "greeter").ok();
        network.publish(node, old.coreArchive());
        network.publish(node, newCore);
        direct(node, "core@0.1.0");
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(rows(node, "network", "nodes").toString()).contains("core 0.1.0"));
        direct(node, "core@7.0.0", "--from", "0.1.0", "--window", "3600");
        await().atMost(SOON).until(() -> Files.exists(node.home.resolve("state/core-current")));

        node.send("network", "rollback", "core").ok();

        await().atMost(SOON.multipliedBy(2))
                .untilAsserted(() -> assertThat(
                                node.send("network", "status", "--json").ok().out())
                        .contains("It has format 2, and this node has format"));
        assertThat(core(node)).isEqualTo("7.0.0");
        awaitActive(node, "greeter");
    }
}
