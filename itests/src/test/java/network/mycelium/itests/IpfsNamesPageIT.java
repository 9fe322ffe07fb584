package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/ipfs-names.md and the life cycle of the mount, on a host with its own mount namespace.
@Tag("ipfs")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IpfsNamesPageIT {
    @TempDir
    Path temp;

    private Host host;
    private NodeProcess node;

    @Test
    void the_page_works_and_the_mount_follows_changes_a_crash_and_the_component() throws Exception {
        assumeTrue(Laboratory.missing().isEmpty(), () -> Laboratory.missing().orElse(""));
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "There is no /dev/fuse");
        try (var laboratory = new Laboratory(Files.createDirectory(temp.resolve("hosts")), 1);
                var network = new TestNetwork(temp)) {
            host = laboratory.host(0);
            node = network.node("node", host.prefix());
            network.init(node);
            var reader = new PageReader();
            for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/ipfs-names.md"))) {
                assertThat(reader.follow(block, this::bash)).isEmpty();
            }
            readAndChangeFiles();

            node.kill();
            assertThat(run("ls ~/ipfs || true")).contains("not connected");
            node = network.node("node", host.prefix());
            awaitMount();
            assertThat(run("grep -c fuse.mycelium /proc/mounts; cat ~/ipfs/mfs/site/index.html"))
                    .isEqualTo("1\nagain");
            assertThat(run("mycelium ipfs key list")).contains("site");

            // The file stays open while the component is unloaded.
            run("exec 3< ~/ipfs/mfs/tree/large; mycelium network undirect ipfs;"
                    + " while grep -q fuse.mycelium /proc/mounts; do mycelium component list > /dev/null; done");
            TestNetwork.direct(node, "ipfs");
            awaitMount();
            run("cmp ~/tree/large ~/ipfs/mfs/tree/large");
            assertThat(node.terminate()).isIn(0, 143);
            assertThat(run("cat /proc/mounts")).doesNotContain("fuse.mycelium");
        }
    }

    private void readAndChangeFiles() throws Exception {
        byte[] large = new byte[5_000_000];
        new Random(1).nextBytes(large);
        Files.write(Files.createDirectory(temp.resolve("tree")).resolve("large"), large);
        run("ln -s large ~/tree/link; mkdir ~/tree/empty; : > ~/tree/zero");
        run("mycelium ipfs add ~/tree --no-pin --to-files / && mycelium ipfs gc && mycelium ipfs mount ~/ipfs");
        run("diff -r --no-dereference ~/tree ~/ipfs/mfs/tree");
        assertThat(run("touch ~/ipfs/mfs/new || true")).contains("Read-only file system");
        assertThat(run("ls ~/ipfs/ipfs/none ~/ipfs/ipns/none || true").lines())
                .hasSize(2)
                .allMatch(line -> line.contains("No such file"));
        assertThat(run("cat ~/ipfs/mfs/site/index.html")).isEqualTo("hello");
        run("echo again | mycelium ipfs files write /site/index.html");
        assertThat(run("cat ~/ipfs/mfs/site/index.html")).isEqualTo("again");
        assertThat(node.send("ipfs", "files", "rm", "/backup", "--recursive").err())
                .contains("--yes");
        assertThat(node.metric("mycelium_ipfs_mount_read_bytes_total")).isGreaterThan(large.length);
        assertThat(TestNetwork.rows(node, "ipfs", "names").getFirst().getString("key"))
                .isEqualTo("site");
    }

    private void awaitMount() {
        TestNetwork.awaitActive(node, "ipfs");
        await().atMost(TestNetwork.SOON)
                .until(() -> node.send("node", "metrics").out().contains("ipfs_mount_"));
    }

    private String run(String command) throws IOException, InterruptedException {
        List<String> output = new ArrayList<>();
        assertThat(bash(command, output)).as("%s: %s", command, output).isZero();
        return String.join("\n", output);
    }

    private int bash(String command, List<String> output) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(host.prefix());
        words.addAll(List.of("bash", "-c", command));
        Path out = temp.resolve("out");
        var builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(out.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("PATH", NodeProcess.dist() + ":" + environment.get("PATH"));
        environment.put("HOME", temp.toString());
        environment.put("MYCELIUM_HOME", node.home.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("LC_ALL", "C");
        environment.remove("JAVA_TOOL_OPTIONS");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES))
                    .as("%s ends", command)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        Files.readAllLines(out).forEach(line -> output.add(line.replace(temp.toString(), "~")));
        return process.exitValue();
    }
}
