package network.mycelium.ipfs.provider.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import network.mycelium.ipfs.provider.TestNode;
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
