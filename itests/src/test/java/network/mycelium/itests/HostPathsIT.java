package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Compose services stay with their host paths and named volumes, on three nodes.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class HostPathsIT {
    private static final String SHOP = """
            name: shop
            x-idle: &idle {image: busybox, command: sleep 3600, stop_grace_period: 1s}
            services:
              backup: {<<: *idle, volumes: ["%1$s:/d:ro"]}
              db: {<<: *idle, volumes: ["%1$s/db:/d"]}
              dump: {<<: *idle, volumes: ["%1$s/db/dumps:/d", "media:/m"]}
            volumes: {media: {name: media}}
            """;
    private static final String BLOG = """
            name: blog
            services: {web: {image: busybox, command: sleep 3600, stop_grace_period: 1s, volumes: ["media:/m"]}}
            volumes: {media: {external: true}}
            """;
    private static final List<String> SERVICES = List.of("backup.shop", "db.shop", "dump.shop");

    @TempDir
    Path temp;

    private ContainerNetwork network;

    private NodeProcess founder() {
        return network.nodes.getFirst();
    }

    private void awaitAllOn(int node) {
        founder().await("all services on node " + node).untilAsserted(() -> {
            for (String service : SERVICES) {
                assertThat(network.holders(service)).as(service).containsExactly(node);
            }
        });
    }

    private void permit(int node, Path path) throws IOException {
        Files.writeString(network.nodes.get(node).home.resolve("config/container-paths"), path + "\n");
    }

    @Test
    void services_stay_together_on_their_first_node_until_an_operator_chooses_another() throws Exception {
        Path data = temp.toRealPath().resolve("srv");
        Files.createDirectories(data.resolve("db/dumps"));
        String shop = Files.writeString(temp.resolve("shop.yaml"), SHOP.formatted(data))
                .toString();
        String blog = Files.writeString(temp.resolve("blog.yaml"), BLOG).toString();
        try (var hosts = new ContainerNetwork(temp, 3)) {
            network = hosts;
            network.push("busybox");
            // The services find the only node that permits the path, wherever they are placed first.
            permit(2, data);
            assertThat(network.container("deploy", "-f", shop).ok().out()).contains("stays with this path");
            awaitAllOn(2);
            permit(0, data);
            permit(1, data);

            network.container("exec", "dump.shop", "--", "sh", "-c", "echo shared >/m/file")
                    .ok();
            network.container("deploy", "-f", blog).ok();
            assertThat(network.container("exec", "web.blog", "--", "cat", "/m/file")
                            .ok()
                            .out())
                    .contains("shared");
            network.container("undeploy", "-f", blog).ok();

            assertThat(network.nodes
                            .get(2)
                            .send("node", "maintenance", "10")
                            .ok()
                            .out())
                    .contains(SERVICES.stream()
                            .map("containers/%s: stays"::formatted)
                            .toList());
            network.nodes.get(2).send("node", "maintenance", "off").ok();

            network.container("undeploy", "-f", shop).ok();
            SERVICES.forEach(network::awaitGone);
            network.container("deploy", "-f", shop).ok();
            awaitAllOn(2);

            network.cutPower(2);
            founder()
                    .await("the reason")
                    .untilAsserted(() -> assertThat(rows(founder(), "container", "services"))
                            .allMatch(row -> row.toString().matches(".*(waits for|which is on) node2.*")));

            assertThat(founder()
                            .send("volume", "choose", "db.shop", "node1", "--yes")
                            .ok()
                            .out())
                    .contains("dump.shop shares", "no files are copied");
            awaitAllOn(1);
            founder()
                    .await("both copies")
                    .untilAsserted(() -> assertThat(rows(founder(), "volume", "list", "db.shop"))
                            .extracting(row -> row.getString("node") + " " + row.getString("copy"))
                            .containsExactly("node1 current", "node2 stale"));

            network.bootAgain(2);
            network.nodes
                    .get(2)
                    .await("the choice")
                    .untilAsserted(() -> network.nodes
                            .get(2)
                            .send("volume", "remove", data + "/db", "--yes")
                            .ok());
            assertThat(data.resolve("db/dumps")).isDirectory();
            awaitAllOn(1);
        }
    }
}
