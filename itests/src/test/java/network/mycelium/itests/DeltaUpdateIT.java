package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The component `delta` on real nodes.
@Tag("bundles")
class DeltaUpdateIT {
    @TempDir
    Path temp;

    private static List<String> history(NodeProcess node) throws IOException {
        return rows(node, "delta", "history").stream()
                .map(row -> row.getString("version") + " " + row.getString("result"))
                .toList();
    }

    private static void update(List<NodeProcess> all, String component, String version) {
        direct(all.getFirst(), component + "@" + version);
        all.forEach(node -> BuiltComponents.awaitActive(node, component, version));
    }

    /// Flips a bit in each delta that a node offers to the others.
    private void damageDeltas(NodeProcess node) throws IOException {
        try (Stream<Path> files = Files.list(temp.resolve("repository/bundles"))) {
            for (Path delta :
                    files.filter(file -> file.toString().endsWith(".delta")).toList()) {
                byte[] bytes = Files.readAllBytes(delta);
                bytes[bytes.length / 2] ^= 1;
                String cached = delta.getFileName().toString().replace(".delta", ".jar");
                Files.write(node.home.resolve("cache/bundles").resolve(cached), bytes);
            }
        }
    }

    @Test
    void a_member_updates_by_a_delta_and_falls_back_without_a_usable_one() throws Exception {
        try (var network = new TestNetwork(temp)
                .set("network.mycelium.component", "linger.millis = 0")
                .set("network.mycelium.repository.peers", "copies = false")) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();
            direct(founder, "delta");
            all.forEach(node -> TestNetwork.awaitActive(node, "delta"));

            network.publish(founder, BuiltComponents.withVersion("simulate", "0.1.1", temp));
            network.publish(founder, BuiltComponents.withVersion("simulate", "0.1.2", temp));
            update(all, "simulate", "0.1.2");
            assertThat(rows(member, "delta", "list"))
                    .singleElement()
                    .satisfies(row -> assertThat(row.toMap())
                            .containsEntry("from", "0.1.1")
                            .containsEntry("usable", false));
            assertThat(history(member)).as("it had no base").isEmpty();

            network.publish(founder, BuiltComponents.withVersion("simulate", "0.1.3", temp));
            update(all, "simulate", "0.1.3");
            JSONObject applied = rows(member, "delta", "history").getFirst();
            assertThat(history(member)).containsExactly("0.1.3 applied");
            assertThat(applied.getLong("bytes")).isLessThan(applied.getLong("full") / 50);
            assertThat(member.metric("mycelium_delta_saved_bytes_total"))
                    .isEqualTo((double) applied.getLong("full") - applied.getLong("bytes"));
            assertThat(member.send("node", "health").out()).containsPattern("delta .*1 applied");

            network.publish(founder, BuiltComponents.withVersion("simulate", "0.1.4", temp));
            damageDeltas(founder);
            update(all, "simulate", "0.1.4");
            assertThat(history(member)).containsExactly("0.1.4 unavailable", "0.1.3 applied");

            network.publish(founder, BuiltComponents.withVersion("repository.delta", "0.1.1", temp));
            update(all, "delta", "0.1.1");
            member.send("delta", "status").ok();

            founder.send("network", "undirect", "delta").ok();
            all.forEach(node -> JvmContent.awaitGone(node, "repository.delta"));
        }
    }
}
