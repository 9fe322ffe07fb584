package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs every command block of docs/machines.md on three hosts. The test guest stands in for the page's cloud image.
///
/// The director chooses the nodes, so their names are not compared. In a command, `ash` is a node that does not run
/// `web`, and `DISK` is a retained disk. A block for `oak` runs on the node of `web`.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("vm")
class MachinesPageIT {
    private static final List<String> NAMES = List.of("founder", "node1", "node2");
    private static final String NODE = "\\b(oak|elm|ash|founder|node\\d)\\b";

    @TempDir
    Path temp;

    private ContainerNetwork network;
    private Path work;
    /// The inventory may list it as retained for a moment after it became current.
    private String lastDisk = "";

    @Test
    void whoever_follows_the_page_sees_what_it_shows() throws Exception {
        try (var hosts = new ContainerNetwork(temp, NAMES.size())) {
            network = hosts;
            prepare();
            var reader = new PageReader();
            for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/machines.md"))) {
                assertThat(block.why())
                        .as("why line %d is not run", block.line())
                        .isEmpty();
                NodeProcess node = network.nodes.get(block.machine().isEmpty() ? 0 : holder());
                assertThat(reader.follow(anonymous(block), (command, output) -> run(node, command, output)))
                        .isEmpty();
            }
        }
    }

    private void prepare() throws Exception {
        NodeProcess founder = network.nodes.getFirst();
        direct(founder, "spores");
        founder.send("component", "load", "containers").ok();
        work = Files.createDirectories(temp.resolve("work/.ssh")).getParent();
        Files.writeString(work.resolve(".ssh/id_ed25519.pub"), "ssh-ed25519 AAAA test\n");
        Files.writeString(work.resolve("cloud-config.yaml"), "#cloud-config\n");
        String image = "qemu-img convert -O qcow2 \"$(%s/scripts/guest)/disk.raw\" %s/alpine.qcow2"
                .formatted(ForeignPeers.checkout(), work);
        assertThat(new ProcessBuilder("bash", "-c", image).start().waitFor()).isZero();
        network.awaitVoters(NAMES.size());
    }

    private static ConsoleBlock anonymous(ConsoleBlock block) {
        List<ConsoleBlock.Step> steps = block.steps().stream()
                .map(step -> new ConsoleBlock.Step(
                        step.command(),
                        step.output().stream().map(MachinesPageIT::anonymous).toList()))
                .toList();
        return new ConsoleBlock(block.page(), block.heading(), block.line(), "", "", block.exit(), steps);
    }

    private static String anonymous(String line) {
        return line.replaceAll(NODE, "NODE").replaceAll("\\b[0-9a-f]{8}-[0-9a-f]{6}\\b", "DISK");
    }

    private int holder() {
        return await().atMost(SOON)
                .until(() -> network.holders("web"), holders -> holders.size() == 1)
                .getFirst();
    }

    private String retainedDisk() {
        lastDisk = await().atMost(SOON)
                .until(
                        () -> rows(network.nodes.getFirst(), "vm", "disks", "web").stream()
                                .filter(row -> row.getString("role").equals("retained"))
                                .map(row -> row.getString("disk"))
                                .filter(disk -> !disk.equals(lastDisk))
                                .toList(),
                        disks -> disks.size() == 1)
                .getFirst();
        return lastDisk;
    }

    private int run(NodeProcess node, String written, List<String> output) throws IOException, InterruptedException {
        System.out.println("$ " + written);
        if (written.equals("mycelium vm console web")) {
            new MachineConsole(node, temp).type("web", "echo $((6 * 7))nd", "42nd");
            return 0;
        }
        String command = written.contains(" DISK") ? written.replace("DISK", retainedDisk()) : written;
        if (command.endsWith(" ash")) {
            command = command.replace(" ash", " " + NAMES.get((holder() + 1) % NAMES.size()));
        }
        Path out = Files.createTempFile(temp, "out", "");
        var builder = new ProcessBuilder("bash", "-c", command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(out.toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH", NodeProcess.dist() + ":" + System.getenv("PATH"),
                        "HOME", work.toString(),
                        "MYCELIUM_HOME", node.home.toString(),
                        "JAVA_HOME", System.getProperty("java.home")));
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        int exit = builder.start().waitFor();
        List<String> lines = Files.readAllLines(out);
        lines.forEach(System.out::println);
        lines.forEach(line -> output.add(anonymous(line)));
        return exit;
    }
}
