package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The clients of Kubo's RPC API and a browser's requests, on one real node that requires a token.
@Timeout(600)
@Tag("ipfs")
class IpfsClientsIT {
    private static final String TOKEN = "a-token-for-this-test";
    private static final Pattern PORTS = Pattern.compile("gateway at [^:]+:(\\d+), api at [^:]+:(\\d+)");

    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static NodeProcess node;
    private static DatagramSocket dns;
    private static String gateway;
    private static String api;
    private static Path tree;
    private static String root;

    @BeforeAll
    static void start() throws Exception {
        tree = temp.resolve("tree");
        Files.writeString(Files.createDirectories(tree.resolve("a/deep")).resolve("1"), "one");
        Files.writeString(Files.createDirectories(tree.resolve("b")).resolve("2"), "two");
        Files.writeString(tree.resolve("a/3"), "three");
        dns = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        network = new TestNetwork(temp);
        node = network.node("alone");
        node.send("component", "load", "ipfs").ok();
        node.send(
                        "node",
                        "config",
                        "network.mycelium.ipfs",
                        "gateway=127.0.0.1:0",
                        "gateway.dnslink=site.test",
                        "dnslink.resolvers=127.0.0.1:" + dns.getLocalPort(),
                        "api=127.0.0.1:0",
                        "api.token.file=" + Files.writeString(temp.resolve("token"), TOKEN + "\n"))
                .ok();
        await().atMost(SOON).untilAsserted(() -> {
            Matcher ports = PORTS.matcher(node.send("node", "health", "--json").out());
            assertThat(ports.find()).isTrue();
            gateway = ports.group(1);
            api = ports.group(2);
        });
        root = rows(node, "ipfs", "add", tree.toString()).getFirst().getString("cid");
    }

    @AfterAll
    static void stop() throws Exception {
        dns.close();
        network.close();
    }

    /// Returns what the program printed.
    private static String run(int status, Map<String, String> environment, String... command) throws Exception {
        Path output = Files.createTempFile(temp, "output", "");
        var builder = new ProcessBuilder(command)
                .directory(ForeignPeers.checkout()
                        .resolve("itests/peers/rpc-clients")
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            int exit = process.waitFor();
            assertThat(exit)
                    .as("%s: %s", List.of(command), Files.readString(output))
                    .isEqualTo(status);
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output).strip();
    }

    @Test
    void kubo_rpc_client_works() throws Exception {
        ForeignPeers.kuboRpcClient();
        assertThat(run(0, Map.of(), "node", "client.mjs", api, TOKEN, tree.toString()))
                .endsWith(root);
    }

    @Test
    void ipfshttpclient_works() throws Exception {
        var environment = Map.of("PYTHONPATH", ForeignPeers.ipfshttpclient().toString());
        assertThat(run(0, environment, "python3", "client.py", api, TOKEN, tree.toString()))
                .endsWith(root);
    }

    @Test
    void kubos_command_line_works_with_the_token() throws Exception {
        String kubo = ForeignPeers.kubo().toString();
        var environment = Map.of("IPFS_PATH", temp.resolve("repo").toString());
        String address = "--api=/ip4/127.0.0.1/tcp/" + api;
        assertThat(run(1, environment, kubo, address, "id")).contains("requires a token");
        assertThat(run(0, environment, kubo, address, "--api-auth=bearer:" + TOKEN, "add", "-rQ", tree.toString()))
                .isEqualTo(root);
    }

    /// The bundle embeds only parts of BouncyCastle.
    @Test
    void the_bundle_has_the_classes_of_each_hash_function() throws Exception {
        Map<String, String> cids = Map.of(
                "blake2b-256", "bafk2bzacec653aj4mnbds4rrohxt73uyk6nzjfsohoy4wpscojrmrqdi2urrs",
                "blake2s-256", "bafk6bzacebiiyxumgj6bjyxbu4v2gtxliuxtormlecpnmorjjwmzwtegm5mye",
                "blake3", "bafkr4ideg6z2yocgkez77nr3outtvdnvjdcvqrs5phnqh7jvtrwnlpm5qu",
                "keccak-256", "bafkrwicoansxv2sfvfh4pvd3vatmrvthydi6nyz2msqdn3ce6wh2cllmiu",
                "shake-256", "bafkrsqcigntgae3avb3ry2ddbagmieknrw2ekmhy6hq64t4u5i36pc2xhhk2cw7");
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (Map.Entry<String, String> one : cids.entrySet()) {
                var put = HttpRequest.newBuilder(URI.create(
                                "http://127.0.0.1:%s/api/v0/block/put?mhtype=%s".formatted(api, one.getKey())))
                        .header("Authorization", "Bearer " + TOKEN)
                        .header("Content-Type", "multipart/form-data; boundary=b")
                        .POST(HttpRequest.BodyPublishers.ofString("--b\r\n\r\nabc\r\n--b--\r\n"));
                assertThat(client.send(put.build(), BodyHandlers.ofString()).body())
                        .contains(one.getValue());
            }
        }
    }

    @Test
    void the_gateway_resolves_a_dnslink() throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            var page = client.sendAsync(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:%s/ipns/site.test/a/3".formatted(gateway)))
                            .build(),
                    BodyHandlers.ofString());
            answerTxt("dnslink=/ipfs/" + root);
            assertThat(page.get().body()).isEqualTo("three");
        }
    }

    /// Answers one DNS query: its own bytes with the flags of a response, and one record for the name in it.
    private static void answerTxt(String text) throws IOException {
        var packet = new DatagramPacket(new byte[512], 512);
        dns.setSoTimeout((int) SOON.toMillis());
        dns.receive(packet);
        ByteBuffer answer =
                ByteBuffer.wrap(packet.getData()).putShort(2, (short) 0x8180).putShort(6, (short) 1);
        answer.position(packet.getLength())
                .putShort((short) 0xc00c)
                .putShort((short) 16)
                .putShort((short) 1)
                .putInt(60);
        answer.putShort((short) (text.length() + 1)).put((byte) text.length()).put(text.getBytes(UTF_8));
        packet.setLength(answer.position());
        dns.send(packet);
    }
}
