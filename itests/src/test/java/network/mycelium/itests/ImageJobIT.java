package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `mycelium run --image` on a real node.
@Tag("jobs")
class ImageJobIT {
    @TempDir
    Path temp;

    private static Answer run(NodeProcess node, String script, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("job", "run", "--image", "busybox"));
        words.addAll(List.of(options));
        words.addAll(List.of("--", "sh", "-c", script));
        return node.send(words.toArray(String[]::new));
    }

    private static String components(NodeProcess node) throws IOException {
        return node.send("component", "list").ok().out();
    }

    @Test
    void an_image_runs_like_a_local_command_within_its_limits_and_ends_with_its_job_or_node() throws Exception {
        try (var network = new ContainerNetwork(temp, 1)) {
            NodeProcess node = network.nodes.getFirst();
            node.send("component", "load", "jobs").ok();
            assertThat(components(node)).doesNotContain("containers");
            node.send("component", "load", "containers").ok();
            node.send("container", "import", ContainerNetwork.image("busybox"), "busybox")
                    .ok();

            Path input = Files.writeString(temp.resolve("words"), "b\na\n");
            Path result = temp.resolve("result");
            Answer sorted = run(
                    node,
                    "sort /in/words >/out/sorted; ln -s /etc/passwd /out/link; echo $WORD; echo note >&2",
                    "--input",
                    input.toString(),
                    "--env",
                    "WORD=done",
                    "--output",
                    result.toString());
            assertThat(sorted.ok().out()).isEqualTo("done\n");
            assertThat(sorted.err()).contains("note\n", "special files: /out/link.", "1 file in result/");
            assertThat(result.resolve("sorted")).hasContent("a\nb\n");
            assertThat(run(node, "exit 3").exit()).isEqualTo(3);

            assertEnds(137, "memory limit of 32", run(node, "cat /dev/zero >/tmp/file", "--memory", "32"));
            assertEnds(137, "in /out", run(node, "yes >/out/file", "--max-output", "1M"));
            assertEnds(125, "\"ffmpeg\"", node.send("job", "run", "--image", "busybox", "--", "ffmpeg"));

            ProcessHandle cancelled = startSleeper(node);
            String job = TestNetwork.rows(node, "job", "list").getFirst().getString("id");
            node.send("job", "cancel", job).ok();
            await().until(() -> !cancelled.isAlive());

            ProcessHandle orphan = startSleeper(node);
            ProcessHandle.of(node.pid()).orElseThrow().destroyForcibly();
            await().until(() -> !orphan.isAlive());
        }
    }

    private static void assertEnds(int exitCode, String reason, Answer answer) {
        assertThat(answer.err()).contains(reason);
        assertThat(answer.exit()).isEqualTo(exitCode);
    }

    /// Returns the first process of a container that does not end by itself.
    private static ProcessHandle startSleeper(NodeProcess node) throws IOException {
        run(node, "exec sleep 86400", "--detach").ok();
        return await().until(
                        () -> ProcessHandle.of(node.pid())
                                .orElseThrow()
                                .descendants()
                                .filter(process ->
                                        process.info().commandLine().orElse("").matches("\\S+ 86400"))
                                .toList(),
                        found -> !found.isEmpty())
                .getFirst();
    }
}
