package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member that asks the node which gives the network its bundles for what makes no sense, or for more than it takes:
/// the node stays up, and gives to the others. Prints its memory in MB before and at the end.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("hostile")
class HostileMemberBlobIT {
    private static final String PROTOCOL = "/mycelium/blobs/1.0.0";

    @TempDir
    Path temp;

    private TestNetwork network;
    private NodeProcess giver;
    private NodeProcess hostile;
    private NodeProcess honest;
    private byte[] digest;

    @BeforeEach
    void start() throws Exception {
        network = new TestNetwork(temp);
        List<NodeProcess> all = network.network(3);
        giver = all.getFirst();
        hostile = all.get(1);
        honest = all.getLast();
        Path jar = TestNetwork.weather("1.0.0")
                .file("data", TestBundle.noise(1_000_000, 1))
                .write(temp.resolve("jars"));
        digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        network.publish(giver, jar);
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    /// Has the hostile node open streams to the giver and write requests to each, and read nothing.
    private void attack(String name, int streams, byte[] requests) throws Exception {
        TestBundle bundle = TestBundle.named("test." + name, "1.0.0")
                .component(name)
                .activator(
                        """
                var host = context.getService(context.getServiceReference(network.mycelium.libp2p.Host.class));
                byte[] requests = java.util.HexFormat.of().parseHex("%s");
                var peer = network.mycelium.libp2p.PeerId.parse("%s");
                for (int i = 0; i < %d; i++) {
                    var stream = host.open(peer, "%s");
                    stream.timeout(java.time.Duration.ofMinutes(1));
                    stream.write(requests, 0, requests.length);
                }""".formatted(HexFormat.of().formatHex(requests), TestNetwork.peer(giver), streams, PROTOCOL),
                        "");
        bundle.add("Import-Package", "network.mycelium.libp2p;version=\"[1,10)\"");
        hostile.use(bundle.write(temp.resolve("jars")), temp.resolve(name));
        hostile.send("component", "load", name).ok();
    }

    private void assertHonestIsServed(String what, long before) throws Exception {
        TestNetwork.awaitOffered(honest, "weather");
        honest.send("component", "load", "weather").ok();
        assertThat(TestNetwork.versions(honest)).containsExactly("1.0.0");
        System.out.printf("| %s | %d / %d |%n", what, before, Attacked.rss(giver));
        assertThat(giver.send("network", "members").ok().out()).contains("node2");
        Attacked.assertUnharmed(giver);
    }

    private ProtoWriter request() {
        return new ProtoWriter().bytes(1, digest);
    }

    @Test
    void numbers_that_are_negative_or_overflow() throws Exception {
        long before = Attacked.rss(giver);
        // As 32 bits it is the chunk 1,600,000,000; a set of so many bits takes 200 MB.
        long chunk = (-1L << 32 | 1_600_000_000) + 1;
        attack("chunks", 10, Delimited.frame(request().varint(5, chunk).toBytes()));
        attack(
                "offsets",
                10,
                Delimited.frame(request()
                        .varint(2, Long.MAX_VALUE - 5)
                        .varint(3, 1 << 20)
                        .toBytes()));
        assertHonestIsServed("requests for the chunk -2,694,967,296", before);
    }

    @Test
    void more_at_once_than_it_can_give_and_nothing_of_it_read() throws Exception {
        long before = Attacked.rss(giver);
        attack("many", 300, Delimited.frame(request().varint(3, 1 << 20).toBytes()));
        assertHonestIsServed("300 requests of 1 MiB that nobody reads", before);
    }
}
