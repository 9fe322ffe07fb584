package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;

/// The stateful workloads of `itests/fixtures/images`: the container `ledger` with a volume, and the VM `stamp`.
final class UpgradedWorkloads {
    private static final Pattern STAMP = Pattern.compile("stamp: [a-p]{8}");

    private UpgradedWorkloads() {}

    /// Waits until a node sees the one replica of a deployment serve.
    static void awaitServing(NodeProcess node, String deployment) {
        awaitActive(node, "containers");
        await().atMost(SOON.multipliedBy(2))
                .untilAsserted(() -> assertThat(rows(node, "container", "services", deployment))
                        .singleElement()
                        .matches(replica -> replica.getString("serving").equals("yes")));
    }

    /// What the VM found on its disk, at each of the boots that its log has.
    static List<String> stamps(NodeProcess node) {
        awaitServing(node, "stamp");
        return await().atMost(SOON)
                .until(
                        () -> STAMP.matcher(node.send("container", "logs", "stamp")
                                        .ok()
                                        .out())
                                .results()
                                .map(MatchResult::group)
                                .toList(),
                        stamps -> !stamps.isEmpty());
    }

    static void assertKept(NodeProcess node, List<String> ledger, String stamp) throws IOException {
        awaitServing(node, "ledger");
        assertThat(node.send("container", "exec", "ledger", "--", "/ledger", "-")
                        .ok()
                        .out()
                        .lines())
                .containsExactlyElementsOf(ledger);
        assertThat(stamps(node)).containsOnly(stamp);
    }
}
