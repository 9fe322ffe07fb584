package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.LiveFiles;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Containers that cannot run: whoever wants them is told why in one line, nothing half-made stays, and the node goes
/// on with all else, another container among it.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("containers")
class ContainerRefusalsIT {
    private static final String ARCHITECTURE = System.getProperty("os.arch").replace("aarch64", "arm64");
    private static final String NOBODY = "65534";
    private static final int MIB = 1 << 20;

    @TempDir
    static Path temp;

    private static Path disk;
    private static ContainerNetwork network;
    private static NodeProcess node;
    private static InetSocketAddress server;

    @BeforeAll
    static void one_that_serves_on_a_small_disk() throws Exception {
        disk = Files.createDirectories(temp.resolve("node0"));
        // Before the hosts begin: they take over what is mounted then.
        run("mount", "-t", "tmpfs", "-o", "size=400m", "tmpfs", disk.toString());
        network = new ContainerNetwork(temp, 1);
        node = network.nodes.getFirst();
        network.push("busybox");
        String page = "mkdir /www && echo fine >/www/index.html && exec httpd -f -p 80 -h /www";
        server = network.deploy(
                "good", "--image", "busybox", "--port", "80", "--command", "sh", "--command", "-c", "--command", page);
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
        run("umount", "-l", disk.toString());
    }

    @AfterEach
    void all_else_goes_on() {
        network.awaitAnswer(server, "/index.html");
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
                .as(String.join(" ", command))
                .isZero();
    }

    private static void assertTold(NodeProcess.Answer answer, String why) {
        assertThat(answer.exit()).as(answer.out()).isNotZero();
        assertThat(answer.err().lines().filter(line -> line.contains(why)))
                .as(answer.err())
                .hasSize(1);
        assertThat(answer.err()).doesNotContain("Exception", "\tat ");
    }

    /// Without the links that mark layers as synced, which follow their layers some seconds later.
    private static List<String> imageFiles() throws IOException {
        return LiveFiles.under(disk.resolve("state/containers/images"), 3).stream()
                .filter(file -> !file.getParent().endsWith("layers.synced"))
                .map(Path::toString)
                .sorted()
                .toList();
    }

    private static Path layout(String name, byte[] layer, String content) throws IOException {
        var layout = new LayoutMaker(temp.resolve(name));
        return layout.of(layout.image(ARCHITECTURE, layer, content));
    }

    /// Its header announces 40 GiB.
    private static byte[] bomb() {
        return new TarMaker()
                .entry('0', "zeros", "", new byte[0], 0644, header -> TarMaker.put(header, 124, "500000000000"))
                .bytes();
    }

    @Test
    void hostile_layers_are_refused() throws Exception {
        Map<String, byte[]> layers = Map.of(
                "which leads out of it",
                new TarMaker().file("../../../etc/passwd", "x").bytes(),
                "where a link leads out of the layer",
                new TarMaker().symlink("up", "../../..").file("up/passwd", "x").bytes(),
                "which is not one of its files",
                new TarMaker().link("shadow", "/etc/shadow").bytes(),
                "which is not a file.",
                new TarMaker().file("a/.wh...", "").bytes(),
                "unpacks to more than 32768 MiB",
                bomb(),
                "says that its layer unpacks to",
                new TarMaker().file("a", "x").bytes());
        List<String> files = imageFiles();
        for (Map.Entry<String, byte[]> each : layers.entrySet()) {
            byte[] layer = each.getValue();
            boolean lies = each.getKey().contains("says that");
            Path layout =
                    layout("layer" + each.getKey().hashCode(), layer, LayoutMaker.digest(lies ? new byte[1] : layer));
            network.container("import", layout.toString(), "hostile").ok();
            assertTold(network.container("pull", "hostile"), each.getKey());
            network.container("forget", "hostile").ok();
            awaitFiles(files, each.getKey());
        }
    }

    /// Nothing else stays.
    private static void awaitFiles(List<String> files, String after) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(imageFiles()).as(after).isEqualTo(files));
    }

    @Test
    void documents_that_lie_are_refused() throws Exception {
        List<String> files = imageFiles();
        byte[] layer = new TarMaker().file("a", "x").bytes();
        var layout = new LayoutMaker(temp.resolve("documents"));
        Map<String, String> images = Map.of(
                "is for linux/s390x, not for",
                layout.image("s390x", layer, LayoutMaker.digest(layer)),
                "does not match its digest",
                layout.itself());
        for (Map.Entry<String, String> each : images.entrySet()) {
            assertTold(network.container("import", layout.of(each.getValue()).toString(), "hostile"), each.getKey());
            node.send("container", "forget", "hostile");
            awaitFiles(files, each.getKey());
        }
    }

    @Test
    void a_deployment_of_a_hostile_image_says_why_it_does_not_run() throws Exception {
        List<String> traces = network.host(0).traces();
        List<String> files = imageFiles();
        byte[] layer = new TarMaker().file("../disk", "x").bytes();
        network.container(
                        "import",
                        layout("deployed", layer, LayoutMaker.digest(layer)).toString(),
                        "hostile")
                .ok();
        // The node may need longer than it is waited for until it knows.
        await().atMost(SOON)
                .untilAsserted(() -> assertTold(
                        network.container("deploy", "hostile", "--image", "hostile", "--wait", "20"),
                        "founder: The layer has the name \"../disk\""));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(node.send("node", "health").err())
                        .contains("hostile is not ready on this node: The layer has the name"));
        network.undeploy("hostile");
        network.container("forget", "hostile").ok();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(network.host(0).traces()).isEqualTo(traces));
        awaitFiles(files, "undeploy");
    }

    @Test
    void a_full_disk_takes_no_image_and_keeps_what_there_is() throws Exception {
        List<String> files = imageFiles();
        Path filler = disk.resolve("filler");
        long room = disk.toFile().getTotalSpace() / 20 + 2 * MIB;
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (disk.toFile().getUsableSpace() > room) {
                out.write(new byte[MIB]);
            }
        }
        String layout = ContainerNetwork.image("nginx");
        assertTold(network.container("import", layout, "web"), "There is no room for the image");
        awaitFiles(files, "no room");
        network.container("exec", "good", "--", "true").ok();
        Files.delete(filler);
        network.container("import", layout, "web").ok();
        network.container("pull", "web").ok();
    }

    /// The last one: from then on others would be asked to run the containers of this class, too.
    @Test
    @Order(Integer.MAX_VALUE)
    void nodes_without_runc_or_rights_say_so_and_leave_containers_to_others() throws Exception {
        Files.setPosixFilePermissions(temp, PosixFilePermissions.fromString("rwx--x--x"));
        Path config = Files.createDirectories(temp.resolve("bare/config"));
        Files.writeString(config.resolve("network.mycelium.containers.conf"), "runtime = /no/runc\n");
        Path home = Files.createDirectories(temp.resolve("nobody"));
        run("chown", NOBODY + ":" + NOBODY, home.toString());
        List<NodeProcess> others = List.of(
                member("bare"),
                member("nobody", "setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
        String[] words = {
            "deploy",
            "all",
            "--image",
            "busybox",
            "--replicas",
            "all",
            "--wait",
            "40",
            "--command",
            "sleep",
            "--command",
            "9999"
        };
        await().atMost(SOON.multipliedBy(2)).untilAsserted(() -> {
            NodeProcess.Answer answer = network.container(words);
            assertTold(answer, "bare: the program /no/runc is not on this host; install runc");
            assertTold(answer, "nobody: containers need root, and this node runs as nobody");
        });
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(network.holders("all")).containsExactly(0));
        for (NodeProcess other : others) {
            assertThat(other.send("network", "members").ok().out()).contains("founder");
        }
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(others.getFirst()
                                .send("container", "services", "all")
                                .ok()
                                .out())
                        .as("a node that runs no containers knows those of others")
                        .contains("founder"));
        network.undeploy("all");
    }

    /// Has another node join, on a host of its own.
    private static NodeProcess member(String name, String... prefix) throws Exception {
        List<String> command = new ArrayList<>(network.laboratory.add().prefix());
        command.addAll(List.of(prefix));
        return network.network.join(node, network.network.node(name, command), name);
    }
}
