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
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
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

    private interface Check {
        void run(Path root) throws Exception;
    }

    private interface Source {
        Cid add(TestNode node) throws Exception;
    }

    private void mounted(Source source, Check check) throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/fuse")) && "root".equals(System.getProperty("user.name")), "no FUSE");
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
                var node = new TestNode(network, Files.createTempDirectory(directory, "node"))) {
            FuseMount mount = FuseMount.mount(
                    Files.createTempDirectory(directory, "mount"),
                    false,
                    new MountedContent(node.ipfs.content(), Duration.ZERO),
                    Fakes.of(IpfsFileSystem.Links.class, Map.of()),
                    Files.createTempDirectory(Path.of("target"), "fuse").toAbsolutePath());
            try {
                check.run(mount.directory().resolve("ipfs/" + source.add(node)));
            } finally {
                mount.unmount();
            }
        }
    }

    @Test
    void programs_that_copy_and_count_see_the_tree_that_was_added() throws Exception {
        Path site = Files.createDirectory(directory.resolve("site"));
        shell(site, """
                latin=$(printf 'caf\\351'); mkdir "$latin" twin twin2 empty; chmod 1777 empty
                echo a >"$latin/$latin"; echo b >"$(printf 'caf\\303\\251 \\360\\237\\215\\204')"; echo c >"$(printf 'a\\nb')"
                ln -s "$latin/$latin" link; : >nothing; echo s >secret; chmod 600 secret
                echo x >twin/run; chmod 755 twin/run; cp -a twin/run twin2/
                find . ! -type l -exec touch -d '2020-02-03 04:05:06.789' {} +""");
        String describe = "{ find . ! -type l -printf '%p %y %m %T@\\n'; find . ! -type d -printf '%p %s %l\\n';"
                + " find . -type f -exec cksum {} +; } | LC_ALL=C sort | od -c";
        String expected = shell(site, describe);
        mounted(
                node -> node.ipfs
                        .content()
                        .add(site, AddOptions.DEFAULT.withMetadata(true, true))
                        .cid(),
                root -> {
                    assertThat(shell(root, describe)).isEqualTo(expected);
                    for (String copy : List.of("cp -a . %s", "tar -H pax -cS . | tar -C %s -x", "rsync -a . %s")) {
                        if (!shell(site, "command -v %s || :".formatted(copy.split(" ", 2)[0]))
                                .isEmpty()) {
                            Path target = Files.createTempDirectory(directory, "copy");
                            shell(root, copy.formatted(target));
                            assertThat(shell(target, describe)).as(copy).isEqualTo(expected);
                        }
                    }
                    assertThat(shell(root, "du --inodes -s | cut -f 1"))
                            .isEqualTo(shell(site, "du --inodes -s | cut -f 1"));
                    // find takes the inode of an entry from the listing.
                    assertThat(shell(root, "find . -inum $(stat -c %i secret)")).isEqualTo("./secret");
                    assertThat(shell(root, "stat -f -c '%S %l' .")).isEqualTo("4096 1024");
                });
    }

    @Test
    void a_name_that_cannot_be_passed_fails_the_copy_of_that_entry_alone() throws Exception {
        for (String name : List.of("a/b", "..", "x".repeat(2_000))) {
            Path target = Files.createTempDirectory(directory, "copy");
            mounted(node -> directoryWith(node, name), root -> {
                assertThat(shell(root, "cp -a . %s 2>/dev/null; echo $?".formatted(target)))
                        .isEqualTo("1");
                assertThat(target.resolve("good")).hasContent("x");
            });
        }
    }

    /// As another program may write it.
    private static Cid directoryWith(TestNode node, String name) throws Exception {
        Cid file = node.ipfs.add(new ByteArrayInputStream(new byte[] {'x'}));
        var links = List.of(DagPb.Link.of(file, name, 1), DagPb.Link.of(file, "good", 1));
        byte[] block = new DagPb(links, Optional.of(new byte[] {8, 1})).encode();
        return node.ipfs.holder("test").addBlock(Multicodec.DAG_PB, block);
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
