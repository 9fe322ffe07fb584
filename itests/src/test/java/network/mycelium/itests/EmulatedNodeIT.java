package network.mycelium.itests;

import static network.mycelium.itests.InstalledDistribution.execute;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitVersion;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.itests.InstalledDistribution.Result;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The distribution of another architecture runs under qemu-user, in a network with a node of this host.
@Tag("edge")
class EmulatedNodeIT {
    /// As in [ArchiveIT], less the room for the bill of materials.
    private static final long MAX_BYTES = 99_000_000;

    private static final Path FOREIGN = ForeignPeers.checkout().resolve("scripts/foreign");

    @TempDir
    Path temp;

    @Test
    void an_aarch64_node_joins_and_loads_components() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess edge = joinsAndLoads(network, "aarch64", "arm64", "riscv64");

            edge.use(NativeSignaturesIT.jar(), temp.resolve("signatures"));
            edge.send("component", "load", "native-signatures").ok();
        }
    }

    @Test
    void a_riscv64_node_joins_and_loads_components() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess edge = joinsAndLoads(network, "riscv64", "riscv64", "arm64");

            edge.use(NativeSignaturesIT.jar(), temp.resolve("signatures"));
            NodeProcess.Answer refused = edge.send("component", "load", "native-signatures");
            assertThat(refused.exit()).isNotZero();
            assertThat(refused.err()).contains("riscv64");
        }
    }

    @Test
    void dist_refuses_a_jdk_of_another_architecture_or_without_jmods() throws Exception {
        Path jdk = Files.createDirectory(temp.resolve("jdk"));
        assertThat(dist("--arch", "arm").output()).contains("expected x86_64, aarch64 or riscv64");
        assertThat(dist("--jdk", jdk).output()).contains("expected the directory of a JDK 25");

        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.1\"\nOS_ARCH=\"riscv64\"\n");
        assertThat(dist("--arch", "arm64", "--jdk", jdk).output()).contains("is for riscv64, not for aarch64");
        assertThat(dist("--arch", "riscv64", "--jdk", jdk).output()).contains("has no jmods/java.base.jmod");
        assertThat(temp.resolve("none")).doesNotExist();
    }

    private Result dist(Object... options) throws Exception {
        var arguments = new ArrayList<>(List.<Object>of("--to", temp.resolve("none")));
        arguments.addAll(List.of(options));
        Result result = InstalledDistribution.tryDist(arguments.toArray());
        assertThat(result.exit()).isNotZero();
        return result;
    }

    /// @param uname the architecture, as `dist` names it
    /// @param absent an architecture that no node has
    private NodeProcess joinsAndLoads(TestNetwork network, String uname, String architecture, String absent)
            throws Exception {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "This host is not x86-64");
        assumeTrue(
                execute(Map.of(), FOREIGN, "--cached", uname, "fetch").exit() == 0,
                "The emulator or the JDK for %s is missing: run scripts/test-needs --edge".formatted(uname));
        Path dist = InstalledDistribution.dist(temp, "directory", "--arch", uname);
        long bytes = Long.parseLong(
                execute(Map.of(), "du", "-sb", dist).ok().output().split("\t")[0]);
        Path java = temp.resolve("java");
        execute(Map.of(), FOREIGN, uname, "wrap", dist.resolve("runtime"), java).ok();

        NodeProcess founder = network.founder();
        Path config = Files.createDirectories(temp.resolve("edge/config"));
        Files.writeString(config.resolve("network.mycelium.libp2p.conf"), "listen = /ip4/127.0.0.1/tcp/0\n");

        NodeProcess edge = NodeProcess.launch(List.of("env", "MYCELIUM_JAVA_HOME=" + java), dist, config.getParent());
        network.join(founder, network.add(edge), "edge");
        network.publish(founder, "1.0.0");
        direct(founder, "weather");
        awaitVersion(List.of(founder, edge), "1.0.0");

        assertThat(rows(founder, "network", "nodes"))
                .extracting(row -> row.getString("node") + " " + row.getString("arch"))
                .containsExactly("edge " + architecture, "founder amd64");
        direct(founder, "greeter", "--labels", "mycelium.arch=" + architecture);
        awaitActive(edge, "greeter");
        assertThat(founder.send("component", "list").ok().out()).doesNotContain("greeter");
        placesImages(founder, architecture, absent);

        System.out.printf("%s: emulated; joined and loaded components; installed %.1f MB%n", uname, bytes / 1e6);
        assertThat(bytes).isLessThanOrEqualTo(MAX_BYTES);
        return edge;
    }

    private void placesImages(NodeProcess founder, String architecture, String absent) throws Exception {
        founder.send("component", "load", "containers").ok();
        for (String each : List.of("amd64", architecture, absent)) {
            var layout = new LayoutMaker(temp.resolve("image-" + each));
            byte[] layer = new TarMaker().file("for", each).bytes();
            Path image = layout.of(layout.image(each, layer, LayoutMaker.digest(layer)));
            founder.send("container", "import", image.toString(), each).ok();
        }

        assertThat(founder.send("container", "deploy", "--image", "amd64", "--dry-run")
                        .ok()
                        .out())
                .containsPattern("edge .*needs the architecture amd64, and has " + architecture)
                .doesNotContainPattern("founder .*needs");
        assertThat(founder.send("container", "deploy", "--image", architecture, "--dry-run")
                        .ok()
                        .out())
                .containsPattern("founder .*needs the architecture %s, and has amd64".formatted(architecture))
                .doesNotContainPattern("edge .*needs");
        assertThat(founder.send("container", "deploy", "--image", absent).err())
                .contains("none has the architecture %s; there are: amd64, %s.".formatted(absent, architecture));
    }
}
