package network.mycelium.ipfs.provider;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.ipfs.store.Scrubbed;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IpfsNodeTest {
    @TempDir
    private Path folder;

    private final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void other_capabilities_keep_files_and_get_those_of_other_nodes() throws Exception {
        byte[] content = new byte[5 << 20];
        new Random(1).nextBytes(content);
        try (var one = new TestNode(network, folder.resolve("one"));
                var other = new TestNode(network, folder.resolve("other"))) {
            other.host.connect(one.host.id(), List.of());
            Cid cid = one.ipfs.add(new ByteArrayInputStream(content));
            try (InputStream in = other.ipfs.open("/ipfs/" + cid)) {
                assertThat(in.readAllBytes()).isEqualTo(content);
            }
            other.ipfs.pin(cid);
            assertThat(other.ipfs.unpin(cid)).isTrue();
            assertThat(other.ipfs.unpin(cid)).isFalse();
            assertThatThrownBy(() -> one.ipfs.open("/etc/passwd")).isInstanceOf(IOException.class);
        }
    }

    /// Numbers of the virtual threads, which are in a dump alone.
    private List<String> threads() throws Exception {
        Path dump = folder.resolve(UUID.randomUUID() + ".txt");
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), ThreadDumpFormat.TEXT_PLAIN);
        return Files.readAllLines(dump).stream()
                .filter(line -> line.startsWith("#") && line.contains(" virtual"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Test
    void a_node_that_ends_leaves_no_thread_and_begins_again_with_all_it_had() throws Exception {
        Cid cid;
        // Tests before this one may have left some.
        List<String> others = threads();
        try (var node = new TestNode(network, folder.resolve("one"))) {
            cid = node.ipfs.add(new ByteArrayInputStream("hello".getBytes(UTF_8)));
            assertThat(threads()).anyMatch(thread -> !others.contains(thread));
        }
        await().untilAsserted(() -> assertThat(threads()).isSubsetOf(others));
        try (var node = new TestNode(network, folder.resolve("one"));
                InputStream in = node.ipfs.open(cid.toString())) {
            assertThat(in.readAllBytes()).asString().isEqualTo("hello");
        }
    }

    /// Changes a byte of a file's content where it is stored.
    private static void damage(Path node, byte[] content) throws Exception {
        try (Stream<Path> files = Files.walk(node)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".blocks")).toList()) {
                String all = new String(Files.readAllBytes(file), ISO_8859_1);
                int at = all.indexOf(new String(content, ISO_8859_1));
                if (at >= 0) {
                    try (var out = new RandomAccessFile(file.toFile(), "rw")) {
                        out.seek(at + content.length / 2);
                        out.write(content[content.length / 2] + 1);
                    }
                    return;
                }
            }
        }
        throw new AssertionError("The content is in no file");
    }

    @Test
    @Tag("slow")
    void a_scrub_finds_what_is_damaged_and_gets_it_from_others() throws Exception {
        byte[] content = new byte[100_000];
        new Random(2).nextBytes(content);
        byte[] alone = "only here, and nowhere else".getBytes(UTF_8);
        try (var one = new TestNode(network, folder.resolve("one"));
                var other = new TestNode(network, folder.resolve("other"))) {
            other.host.connect(one.host.id(), List.of());
            Cid cid = one.ipfs.add(new ByteArrayInputStream(content));
            other.ipfs.add(new ByteArrayInputStream(content));
            Cid lost = one.ipfs.add(new ByteArrayInputStream(alone));
            damage(folder.resolve("one"), content);
            damage(folder.resolve("one"), alone);

            Scrubbed result;
            try (Session others = one.ipfs.exchange().open(Duration.ofSeconds(5))) {
                result = one.ipfs.store().scrub(Optional.of(others), soFar -> true);
            }
            assertThat(result.damaged()).isEqualTo(2);
            assertThat(result.lost()).extracting(Scrubbed.Lost::cid).containsExactly(lost);
            try (InputStream in = one.ipfs.open(cid.toString())) {
                assertThat(in.readAllBytes()).isEqualTo(content);
            }
            assertThat(new IpfsStatus(one.ipfs).look().problems())
                    .extracting(Problem::problem)
                    .containsExactly("1 blocks are corrupt");
        }
    }

    @Test
    void health_warns_before_there_is_no_room() throws Exception {
        try (var node = new TestNode(network, folder.resolve("one"), 4 << 20)) {
            var status = new IpfsStatus(node.ipfs);
            assertThat(status.look().problems()).isEmpty();
            byte[] content = new byte[3_900 << 10];
            new Random(3).nextBytes(content);
            node.ipfs.add(new ByteArrayInputStream(content));
            assertThat(status.look().problems())
                    .extracting(Problem::remedy)
                    .first()
                    .asString()
                    .contains("ipfs gc");
            assertThat(status.read()).hasSize(4);
            assertThat(status.value()).asString().endsWith("of 4 MiB");
        }
    }
}
