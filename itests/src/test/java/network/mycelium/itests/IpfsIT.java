package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitVersion;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.Seeds;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Files of a network of real nodes, each of which began as a core alone.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ipfs")
class IpfsIT {
    private static final long MAY_STAY = 5 << 20;
    private static final int LARGE = 3 << 20;
    private static final Random RANDOM = new Random(Seeds.seed("files"));

    @TempDir
    Path temp;

    private TestNetwork network;

    @BeforeEach
    void begin() {
        network = new TestNetwork(temp);
    }

    @AfterEach
    void end() throws Exception {
        network.close();
    }

    private static Path folder(Path temp, String name) throws IOException {
        Path folder = Files.createDirectories(temp.resolve(name).resolve("inner"));
        for (String file : List.of("../empty", "../large", "small", "umlaut ä")) {
            byte[] bytes =
                    new byte[file.endsWith("large") ? LARGE : file.endsWith("empty") ? 0 : RANDOM.nextInt(9_999)];
            RANDOM.nextBytes(bytes);
            Files.write(folder.resolve(file), bytes);
        }
        return folder.getParent();
    }

    /// Loaded on all nodes by a directive.
    static void load(List<NodeProcess> all, String... settings) throws IOException {
        List<String> words = new ArrayList<>(List.of("ipfs"));
        words.addAll(List.of(settings));
        direct(all.getFirst(), words.toArray(String[]::new));
        for (NodeProcess node : all) {
            await().atMost(SOON).until(() -> node.send("ipfs", "stat").exit() == 0);
        }
    }

    private static String add(NodeProcess node, Path folder) throws IOException {
        return rows(node, "ipfs", "add", folder.toString()).getFirst().getString("cid");
    }

    private static void assertReads(NodeProcess node, String cid, Path original) throws IOException {
        Path copy = original.resolveSibling("copy-" + RANDOM.nextLong());
        node.send("ipfs", "get", cid, copy.toString()).ok();
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Path there = copy.resolve(original.relativize(file));
                assertThat(Files.isDirectory(there)).as("%s", there).isEqualTo(Files.isDirectory(file));
                if (Files.isRegularFile(file)) {
                    assertThat(Files.mismatch(file, there)).as("%s", there).isEqualTo(-1);
                }
            }
        }
    }

    /// A scenario of [SharedNodesIT] and [RelayedHomesIT]: one node reads a directory that another has added.
    ///
    /// @return the size of its largest file
    static int addAndReadElsewhere(NodeProcess owner, NodeProcess reader, Path temp) throws IOException {
        Path folder = folder(temp, "photos");
        assertReads(reader, add(owner, folder), folder);
        return LARGE;
    }

    @Test
    void a_folder_of_one_node_is_read_on_another_and_nothing_of_the_component_stays() throws Exception {
        List<NodeProcess> all = network.network(3);
        NodeProcess founder = all.getFirst();
        NodeProcess last = all.getLast();
        for (NodeProcess node : all) {
            node.send(
                            "node",
                            "config",
                            "network.mycelium.component",
                            "linger.millis=500",
                            "command.patience.millis=120000")
                    .ok();
        }
        long before = JvmContent.heap(last);
        load(all);
        Path folder = folder(temp, "photos");
        String cid = add(founder, folder);
        assertReads(last, cid, folder);
        assertThat(add(last, folder)).isEqualTo(cid);

        assertThat(JvmContent.traces(last, "mycelium.ipfs")).isNotEmpty();
        founder.send("network", "undirect", "ipfs").ok();
        for (NodeProcess node : all) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(rows(node, "component", "list"))
                            .noneMatch(row -> row.getString("name").equals("ipfs")));
            JvmContent.awaitGone(node, "mycelium.ipfs");
        }
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(JvmContent.heap(last) - before).isLessThan(MAY_STAY));

        // What it kept is there when it comes back, and who asks for it meanwhile waits.
        direct(founder, "ipfs");
        assertThat(rows(founder, "ipfs", "pin", "ls"))
                .anyMatch(row -> row.getString("cid").equals(cid));
        load(all);
        assertReads(founder, cid, folder);

        // Another version goes on with it.
        network.publish(founder, BuiltComponents.withVersion("ipfs", "0.1.1", temp));
        direct(founder, "ipfs@0.1.1");
        for (NodeProcess node : all) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(rows(node, "component", "list"))
                            .filteredOn(row -> row.getString("name").equals("ipfs"))
                            .singleElement()
                            .satisfies(row -> assertThat(row.getString("version") + row.getString("state"))
                                    .isEqualTo("0.1.1ACTIVE")));
        }
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(founder, "ipfs", "pin", "ls"))
                        .anyMatch(row -> row.getString("cid").equals(cid)));
        assertReads(founder, cid, folder);
    }

    @Test
    void files_that_two_nodes_pin_outlive_the_loss_of_either_with_its_store() throws Exception {
        List<NodeProcess> all = network.network(5);
        load(all);
        Map<String, Path> files = new LinkedHashMap<>();
        for (int i = 0; i < 5; i++) {
            Path folder = folder(temp, "folder" + i);
            String cid = add(all.get(i), folder);
            all.get((i + 1) % 5).send("ipfs", "pin", "add", cid).ok();
            files.put(cid, folder);
        }
        NodeProcess lost = all.remove(1 + RANDOM.nextInt(4));
        lost.kill();
        delete(lost.home.resolve("data"));
        for (Map.Entry<String, Path> one : files.entrySet()) {
            assertReads(all.get(RANDOM.nextInt(4)), one.getKey(), one.getValue());
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void a_component_is_directed_whose_bundle_comes_as_content() throws Exception {
        List<NodeProcess> all = network.network(4);
        NodeProcess founder = all.getFirst();
        network.publish(founder, "1.0.0");
        founder.send("component", "load", "weather").ok();
        load(
                all,
                "--set",
                "network.mycelium.ipfs.bundles/keep=true",
                "--set",
                "network.mycelium.ipfs.bundles/first=true");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(founder, "ipfs", "pin", "ls"))
                        .anyMatch(row -> row.getString("name").contains("test.weather")));
        direct(founder, "weather");
        awaitVersion(all, "1.0.0");
        assertThat(all)
                .anySatisfy(node -> assertThat(node.home.resolve("log/node.0.log"))
                        .content()
                        .containsPattern("test.weather.*fetched from ipfs"));
    }
}
