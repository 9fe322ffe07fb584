package network.mycelium.ipfs.provider.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.node.Fakes;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FuseMountTest {
    @TempDir
    Path directory;

    @Test
    void a_missing_library_or_device_is_named_with_its_remedy() {
        assertThatThrownBy(() -> FuseMount.library(List.of(directory.toString())))
                .hasMessageContaining("Install the package fuse3");
        assertThatThrownBy(() -> FuseMount.requireDevice(directory.resolve("fuse")))
                .hasMessageContaining("modprobe fuse");
    }

    @Test
    void tar_keeps_the_content_of_a_file_and_each_version_has_a_later_time() throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/fuse")) && "root".equals(System.getProperty("user.name")), "no FUSE");
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
                var node = new TestNode(network, directory.resolve("node"))) {
            Path site = Files.createDirectory(directory.resolve("site"));
            Files.writeString(site.resolve("large"), "x".repeat(5_000_000));
            FuseMount mount = FuseMount.mount(
                    Files.createDirectory(directory.resolve("mount")),
                    false,
                    new MountedContent(node.ipfs.content(), Duration.ZERO),
                    Fakes.of(IpfsFileSystem.Links.class, Map.of()),
                    Files.createTempDirectory(Path.of("target"), "fuse").toAbsolutePath());
            try {
                List<Long> prices = new ArrayList<>();
                Set<Long> unchanged = new HashSet<>();
                Path root = site;
                for (String price : List.of("10", "99")) {
                    Files.writeString(site.resolve("price"), price);
                    root = mount.directory()
                            .resolve("ipfs/"
                                    + node.ipfs
                                            .content()
                                            .add(site, AddOptions.DEFAULT)
                                            .cid());
                    prices.add(Long.valueOf(shell(root, "stat -c %Y price")));
                    unchanged.add(Long.valueOf(shell(root, "stat -c %Y large")));
                }
                assertThat(prices).isSorted().doesNotHaveDuplicates();
                assertThat(unchanged).hasSize(1);
                assertThat(shell(root, "stat -c %b large")).isEqualTo("9766");
                assertThat(shell(root, "tar --sparse -c large | tar -xO | tr -cd x | wc -c"))
                        .isEqualTo("5000000");
            } finally {
                mount.unmount();
            }
        }
    }

    /// The shell changes the directory, because this JVM must not wait for its own mount while it starts a process.
    private static String shell(Path directory, String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", "cd \"$0\" && " + script, directory.toString()).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).isZero();
        return output;
    }

    @Test
    void reads_in_any_order_return_the_bytes_of_the_file() throws Exception {
        byte[] data = new byte[2_500_000];
        new Random(1).nextBytes(data);
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
                var node = new TestNode(network, directory);
                var content = new MountedContent(node.ipfs.content(), Duration.ZERO)) {
            String file = node.ipfs.add(new ByteArrayInputStream(data)).toString();
            for (int offset : new int[] {0, 700_000, 1_400_000, 5, 2_100_000, 700_005, 2_500_000}) {
                byte[] expected = Arrays.copyOfRange(data, offset, Math.min(data.length, offset + 700_000));
                assertThat(Arrays.mismatch(content.read(file, offset, 700_000), expected))
                        .isEqualTo(-1);
            }
            assertThatThrownBy(() -> content.stat(".hidden")).isInstanceOf(NoSuchFileException.class);
        }
    }
}
