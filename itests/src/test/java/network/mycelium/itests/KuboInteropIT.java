package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.bench.libp2p.PeerProcess;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testkit.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Kubo and this node, in both directions: the same CIDs, blocks by bitswap, archives.
@Timeout(600)
@Tag("ipfs")
class KuboInteropIT {
    private static final int SIZE = 20 << 20;

    @TempDir
    private Path folder;

    private final Random random = new Random(Seeds.seed("kubo"));

    private Path file() throws Exception {
        byte[] bytes = new byte[SIZE];
        random.nextBytes(bytes);
        return Files.write(Files.createTempFile(folder, "file", ""), bytes);
    }

    @Test
    void any_tree_has_the_same_cid_as_with_kubo() throws Exception {
        Path program = ForeignPeers.kubo();
        try (PeerProcess writer = ForeignPeers.ipfs()) {
            for (Map.Entry<String, Profile> one : Map.of(
                            "unixfs-v1-2025", Profile.V1_2025, "unixfs-v0-2015", Profile.V0_2015)
                    .entrySet()) {
                var tree = new RandomTree(random, one.getValue(), folder)
                        .nested()
                        .wide("large", 2_000)
                        .wide("border", 1_400 + random.nextInt(300));
                Path files = folder.resolve(one.getKey());
                writer.ask("write", "tree", tree.json(), "content", tree.content(), "folder", files.toString());
                try (var kubo = new KuboProcess(program, folder.resolve("repo-" + one.getKey()), one.getKey())) {
                    assertThat(kubo.run("add", "-r", "-Q", "--hidden", files.toString()))
                            .isEqualTo(tree.add(block -> {}).get(""));
                }
            }
        }
    }

    @Test
    void blocks_and_archives_go_both_ways() throws Exception {
        Path program = ForeignPeers.kubo();
        try (var kubo = new KuboProcess(program, folder.resolve("repo"), "unixfs-v1-2025");
                var node = new IpfsNode(folder.resolve("node"))) {
            Path ours = file();
            String cid = node.content.add(ours, AddOptions.DEFAULT).cid().toString();
            kubo.run("swarm", "connect", node.address());
            Path copy = folder.resolve("copy");
            kubo.run("get", "-o", copy.toString(), cid);
            assertThat(Files.mismatch(ours, copy)).isEqualTo(-1);

            Path theirs = file();
            var root = Cid.parse(kubo.run("add", "-Q", theirs.toString()));
            node.swarm.connect(Multiaddr.parse(kubo.address()));
            Path back = folder.resolve("back");
            try (Reading reading = node.content.read(Duration.ofSeconds(60))) {
                reading.writeTo(root, back);
            }
            assertThat(Files.mismatch(theirs, back)).isEqualTo(-1);

            byte[] bytes = new byte[3 << 20];
            random.nextBytes(bytes);
            var packed = node.content
                    .add(new ByteArrayInputStream(bytes), AddOptions.DEFAULT)
                    .cid();
            Path car = folder.resolve("ours.car");
            try (Reading reading = node.content.read(Duration.ZERO);
                    OutputStream out = Files.newOutputStream(car)) {
                reading.writeCar(List.of(packed), out);
            }
            assertThat(kubo.run("dag", "import", car.toString())).contains(packed.toString(), "success");
            String hello = kubo.run(
                    "add",
                    "-Q",
                    Files.writeString(folder.resolve("hello"), "hello").toString());
            Path other = folder.resolve("theirs.car");
            kubo.export(hello, other);
            try (InputStream in = Files.newInputStream(other)) {
                assertThat(node.content.readCar(in, Optional.of("theirs")).roots())
                        .containsExactly(Cid.parse(hello));
            }
        }
    }
}
