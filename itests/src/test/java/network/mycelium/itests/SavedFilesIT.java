package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node with a heap of 96 MB reads files as people save them, and refuses a file that is far too large.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("directives")
class SavedFilesIT {
    private static final String ADDRESS =
            "/ip4/127.0.0.1/tcp/1/p2p/12D3KooWCuFDyKvvaiyLNavLUjVdRDMQ5LvVq9Qk2wjG83Tyf2k7";
    private static final List<String> READERS = List.of(
            "network apply HUGE --plan",
            "network join --ticket-file HUGE",
            "network join --seed-spore HUGE",
            "network enter HUGE " + ADDRESS,
            "network recover-network HUGE " + ADDRESS,
            "network import-proposal HUGE",
            "network verify-proof HUGE",
            "network sign HUGE",
            "network rotate-key --code HUGE",
            "network charter import HUGE",
            "network charter close --code HUGE",
            "network charter remove oak --keep HUGE",
            "node backup HUGE.backup --passphrase-file HUGE");

    @TempDir
    Path temp;

    @Test
    void a_yaml_file_selects_a_relabelled_node_and_a_file_of_2_gb_is_refused() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.node("founder", List.of("env", "MYCELIUM_JAVA_OPTIONS=-Xmx96m"));
            network.init(node);
            node.send("network", "charter", "rename", "founder", "oak", "--code", network.codes())
                    .ok();
            node.send("network", "label", "oak", "site=Köln", "rack=1.10", "gpu=no")
                    .ok();
            String yaml = """
                    \uFEFF# What runs at home
                    name: home
                    directives:
                      greeter:
                        labels: {site: Köln, rack: 1.10, gpu: no}
                        ttl: 2d
                    """;
            Path file = Files.writeString(temp.resolve("home.yaml"), yaml.replace("\n", " \t\r\n"), UTF_16LE);
            node.send("network", "apply", file.toString(), "--yes").ok();
            awaitActive(node, "greeter");
            assertThat(rows(node, "network", "status"))
                    .extracting(row -> row.getString("node"))
                    .containsExactly("oak");

            Path huge = temp.resolve("huge");
            try (var sparse = new RandomAccessFile(huge.toFile(), "rw")) {
                sparse.setLength(2_000_000_000L);
            }
            Map<String, Answer> answers = new LinkedHashMap<>();
            for (String reader : READERS) {
                answers.put(
                        reader,
                        node.send(reader.replace("HUGE", huge.toString()).split(" ")));
            }
            assertSoftly(softly -> answers.forEach((reader, answer) -> softly.assertThat(answer.err())
                    .as(reader)
                    .contains(huge.toString(), "Check that it is the right file")));
            assertThat(node.output()).doesNotContain("OutOfMemoryError");
        }
    }
}
