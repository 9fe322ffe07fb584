package network.mycelium.itests;

import static network.mycelium.itests.FederatedPair.awaitConnected;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.FutureTask;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Content goes from a member of one network to a member of another. Neither is a bridge.
@Tag("federation")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FederatedContentIT {
    @TempDir
    Path temp;

    private final Random random = new Random(1);

    private Path file(String name, int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        Path file = temp.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, bytes);
    }

    private static String add(NodeProcess node, Path path) throws IOException {
        return rows(node, "ipfs", "add", path.toString()).getLast().getString("cid");
    }

    private NodeProcess.Answer get(NodeProcess node, String path, String target) throws IOException {
        return node.send("ipfs", "get", path, temp.resolve(target).toString());
    }

    @Test
    void only_exported_blocks_cross_until_a_mark_or_a_revocation() throws Exception {
        try (var homes = new TestNetwork(Files.createDirectory(temp.resolve("home")));
                var farms = new TestNetwork(Files.createDirectory(temp.resolve("farm")))
                        .set("network.mycelium.ipfs", "fetch.timeout.seconds = 8")) {
            var pair = new FederatedPair(homes.founder(), farms.founder());
            NodeProcess owner = homes.member(pair.home(), "owner");
            NodeProcess reader = farms.member(pair.farm(), "reader");
            pair.start("ipfs");
            awaitActive(owner, "ipfs");
            awaitActive(reader, "ipfs");
            Path large = file("tree/deep/large", 20_000_000);
            for (int i = 0; i < 200; i++) {
                file("tree/small" + i, 1000);
            }
            String tree = add(owner, temp.resolve("tree"));
            String secret = add(owner, file("secret", 1000));
            String later = add(owner, file("later/marked", 1000));
            String wrapper = add(owner, temp.resolve("later"));
            String slow = add(owner, file("slow", 30_000_000));
            pair.agree(
                    "--level",
                    "data-sharing",
                    "--export",
                    "cid/" + tree,
                    "--export",
                    "cid/" + wrapper,
                    "--export",
                    "cid/" + slow);
            awaitConnected(reader, "data-sharing");
            assertThat(rows(reader, "federation", "list").getFirst().getJSONArray("imports"))
                    .containsExactlyInAnyOrder("cid/" + tree, "cid/" + wrapper, "cid/" + slow);
            assertThat(reader.metric("mycelium_federation_imported_cids")).isEqualTo(3);
            assertThat(pair.home().metric("mycelium_federation_exported_cids")).isEqualTo(3);

            get(reader, tree, "copy").ok();
            assertThat(temp.resolve("copy/deep/large")).hasSameBinaryContentAs(large);
            assertThat(temp.resolve("copy/small199")).hasSameBinaryContentAs(temp.resolve("tree/small199"));
            assertThat(get(reader, secret, "stolen").err()).contains("did not arrive");

            pair.home().send("ipfs", "no-export", "add", later).ok();
            assertThat(get(reader, wrapper + "/marked", "marked").err()).contains("does not have the block");
            assertThat(pair.home().send("node", "health", "--json").out()).contains("shares blocks with " + later);
            assertThat(pair.home()
                            .send("federation", "update", "farm", "--export", "cid/" + later)
                            .err())
                    .contains("is marked no-export");
            pair.home().send("ipfs", "no-export", "rm", later).ok();
            get(reader, wrapper + "/marked", "unmarked").ok();

            pair.home()
                    .send("federation", "update", "farm", "--bandwidth", "512k")
                    .ok();
            long before = stored(reader);
            var transfer = new FutureTask<>(() -> get(reader, slow, "partial"));
            Thread.ofVirtual().start(transfer);
            await().atMost(SOON).until(() -> stored(reader) > before + 1_000_000);
            pair.home().send("federation", "revoke", "farm").ok();

            assertThat(transfer.get().exit()).isOne();
            assertThat(temp.resolve("partial")).doesNotExist();
            get(reader, tree + "/small0", "kept").ok();
        }
    }

    private static long stored(NodeProcess node) {
        return (long) node.metric("mycelium_ipfs_bytes");
    }
}
