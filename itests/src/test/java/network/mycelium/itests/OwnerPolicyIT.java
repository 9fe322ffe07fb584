package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An operator tries each way to run something on a standard member whose owner has a policy.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("bundles")
class OwnerPolicyIT {
    @Test
    void only_what_the_owner_lists_runs_and_only_from_the_distribution(@TempDir Path temp) throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess founder = network.founder();
            NodeProcess member = network.member(founder, "birch");
            network.publish(founder, "1.0.0");
            TestNetwork.direct(founder, "weather");
            TestNetwork.awaitActive(member, "weather");

            member.terminate();
            Path policy = member.home.resolve("config/owner-policy");
            Files.createDirectories(policy.getParent());
            Files.writeString(policy, "components = market trust telemtry\ncommands = read-only\n");
            NodeProcess birch = network.node("birch");

            assertThat(TestNetwork.versions(birch))
                    .as("what ran before the policy")
                    .isEmpty();
            founder.await("the refusal")
                    .untilAsserted(
                            () -> assertThat(founder.send("network", "status").out())
                                    .contains("its owner's policy refuses directives for weather"));

            // The scheduler does not count on it.
            TestNetwork.direct(founder, "weather", "--on", "2");
            assertThat(founder.send("network", "status").out()).contains("1 of 2 replicas have no node");

            // The operator's own code under a permitted name.
            network.publish(founder, TestBundle.named("test.trust", "9.0.0").component("trust"));
            birch.await("the index")
                    .until(() ->
                            birch.send("repo", "search", "test.trust").out().contains("9.0.0"));
            TestNetwork.direct(founder, "trust");
            TestNetwork.awaitActive(birch, "trust");
            assertThat(birch.send("component", "info", "trust").ok().out()).doesNotContain("test.trust");

            TestNetwork.direct(founder, "market", "--set", "share.cpus=1");
            TestNetwork.awaitActive(birch, "market");
            assertThat(birch.send("market", "share", "--cpus", "0.5").ok().out())
                    .contains("Shared");

            founder.send("network", "on", "birch", "node", "status").ok();
            assertThat(founder.send(
                                    "network",
                                    "on",
                                    "birch",
                                    "node",
                                    "config",
                                    "network.mycelium.market",
                                    "broker=true")
                            .err())
                    .contains("requires full");
            founder.send("network", "order", "node maintenance on", "--nodes", "birch");
            String order = rows(founder, "network", "orders").getFirst().getString("number");
            founder.await("the outcome")
                    .untilAsserted(() -> assertThat(
                                    founder.send("network", "outcomes", order).out())
                            .contains("requires full"));
            assertThat(birch.send("component", "load", "ssh").err()).contains("the owner's policy does not list it");
            assertThat(birch.send("node", "health").err())
                    .contains("lists telemtry", "Did you mean telemetry?")
                    .doesNotContain("lists market");

            Files.writeString(policy, "lend = yes\n");
            assertThat(birch.send("component", "load", "jobs").err()).contains("is unusable");
            birch.send("component", "load", "nat").ok();
        }
    }
}
