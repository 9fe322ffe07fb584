package network.mycelium.ipfs.swarm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import network.mycelium.ipfs.dht.DhtMessage;
import network.mycelium.ipfs.replication.ipns.IpnsKey;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.ipfs.replication.ipns.IpnsRecord.Terms;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.UsageException;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class PublicIpfsTest {
    private static final String PROTOCOL = "/ipfs/lan/kad/1.0.0";

    @TempDir
    Path temp;

    private final MemoryNetwork members = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final List<PublicNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (PublicNode node : nodes) {
            node.stop();
        }
        members.close();
    }

    private PublicNode node() {
        nodes.add(new PublicNode(members, temp.resolve("node" + nodes.size())));
        return nodes.getLast();
    }

    /// A DHT server whose own bootstrap peer speaks no DHT protocol.
    private PublicNode server() throws Exception {
        PublicNode server = node();
        return server.start(Map.of("bootstrap", bootstrap(bareHost(server))));
    }

    private static Multiaddr bareHost(PublicNode owner) throws IOException {
        SeparateHost bare = owner.hosts.createTemporary(HostFactory.Limits.DEFAULT);
        bare.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        return bare.host().addresses().getFirst().of(bare.host().id());
    }

    private static String[] bootstrap(Multiaddr address) {
        return new String[] {address.toString()};
    }

    private PublicNode client(PublicNode server) throws Exception {
        return node().start(Map.of("bootstrap", bootstrap(server.address()), "mode", "client"));
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    @Test
    void without_bootstrap_peers_there_is_no_host_and_marks_are_only_stored() throws Exception {
        PublicNode node = node().start(Map.of());
        assertThat(node.state()).doesNotExist();
        String cid = node.add(random(10)).toString();

        assertThat(node.run("publish", cid)).contains("this node has none");

        assertThat(node.start(Map.of()).run("published")).contains(cid, "off");
        assertThat(node.run("public")).contains("off");
        assertThat(node.problems()).isEmpty();
        assertThatThrownBy(() -> node.run("fetch", cid)).hasMessageContaining("bootstrap=ADDRESS");
        assertThat(node.run("unpublish", "/ipfs/" + cid)).startsWith("Unpublished");
        assertThatThrownBy(() -> node.run("unpublish", cid)).hasMessageContaining("is not published");
    }

    @Test
    void bad_settings_and_arguments_are_explained() throws Exception {
        PublicNode node = node();
        assertThat(node.start(Map.of("bootstrap", new String[] {"/ip4/127.0.0.1/tcp/1"}))
                        .problems())
                .singleElement()
                .asString()
                .contains("invalid bootstrap", "/p2p/ID");
        assertThat(node.start(Map.of("upload_rate", "1K")).problems())
                .singleElement()
                .asString()
                .contains("upload.rate");
        assertThat(node.start(Map.of("mode", "both")).problems())
                .singleElement()
                .asString()
                .contains("auto or client");

        String cid = node.add(random(10)).toString();
        for (String bad : List.of("", "nonsense", cid + "/below", "/ipns/example.org")) {
            assertThatThrownBy(() -> node.run("publish", bad)).isInstanceOf(UsageException.class);
        }
        String unused = key().name().toString();
        assertThatThrownBy(() -> node.run("publish", "/ipns/" + unused)).hasMessageContaining("ipfs name publish");
    }

    private static IpnsKey key() {
        return IpnsKey.generate("ed25519", OptionalLong.empty(), new SecureRandom());
    }

    @Test
    @Tag("slow")
    void published_content_is_found_and_fetched_survives_a_restart_and_is_withdrawn() throws Exception {
        PublicNode server = server();
        PublicNode owner = client(server);
        PublicNode reader = client(server);
        byte[] bytes = random(2_500_000);
        Cid cid = owner.add(bytes);
        Cid secret = owner.add(random(20));
        PeerId id = owner.host().id();

        assertThat(owner.run("publish", cid.toString())).startsWith("Published");
        owner.content.unpin(cid);
        owner.content.store().collect();
        owner.start(Map.of("bootstrap", bootstrap(server.address()), "mode", "client"));

        assertThat(owner.host().id()).isEqualTo(id);
        assertThat(owner.host().protocols()).doesNotContain(PROTOCOL);
        await().until(() -> owner.run("published").contains("announced"));
        assertThat(reader.run("routing", "findprovs", cid.toString())).contains(id.toString());
        assertThat(reader.run("routing", "findprovs", secret.toString())).doesNotContain(id.toString());
        assertThat(reader.run("routing", "findpeer", id.toString())).contains("/ip4/127.0.0.1/tcp/");
        assertThat(reader.run("fetch", cid.toString())).startsWith("Pinned");
        try (InputStream in = reader.content.open(cid.toString())) {
            assertThat(in.readAllBytes()).isEqualTo(bytes);
        }
        assertThat(reader.ipfs.running().orElseThrow().exported().contains(cid)).isFalse();
        assertThat(owner.problems()).isEmpty();

        owner.run("unpublish", cid.toString());
        assertThat(owner.ipfs.running().orElseThrow().exported().contains(cid)).isFalse();
        await().until(() -> owner.content.holders("ipfs-public/").isEmpty());
    }

    @Test
    @Tag("slow")
    void a_published_name_follows_its_record_without_the_key_and_other_names_stay_private() throws Exception {
        PublicNode server = server();
        PublicNode member = client(server);
        PublicNode reader = client(server);
        IpnsKey key = key();
        IpnsKey other = key();
        String name = key.name().toString();
        Cid cid = member.add(random(30));
        member.names.publish(key, terms("/ipfs/bafkqaaa"));
        member.names.publish(other, terms("/ipfs/bafkqaaa"));

        assertThat(member.run("publish", "/ipns/" + name)).startsWith("Published");
        assertThat(reader.run("routing", "resolve", name)).isEqualTo("/ipfs/bafkqaaa");
        assertThatThrownBy(() -> reader.run("routing", "resolve", other.name().toString()))
                .hasMessageContaining("no valid record");

        member.names.publish(key, terms("/ipfs/" + cid));
        member.run("publish", cid.toString());
        await().atMost(Duration.ofMinutes(1))
                .until(() -> reader.run("routing", "resolve", name).equals("/ipfs/" + cid));
        assertThat(reader.run("fetch", "/ipns/" + name)).contains(cid.toString());
        assertThat(reader.names.count()).isZero();
    }

    @Test
    void a_later_record_in_the_dht_stays_and_is_named_with_the_sequence_that_replaces_it() throws Exception {
        PublicNode server = server();
        PublicNode before = client(server);
        PublicNode restored = client(server);
        IpnsKey key = key();
        String name = key.name().toString();
        String value = "/ipfs/" + restored.add(random(30));
        for (int i = 0; i < 3; i++) {
            before.names.publish(key, terms("/ipfs/bafkqaaa"));
        }
        assertThat(before.run("publish", "/ipns/" + name)).startsWith("Published");

        restored.names.publish(key, terms(value));
        assertThat(restored.run("publish", "/ipns/" + name))
                .contains("not announced", "sequence 2 and the value /ipfs/bafkqaaa", "--sequence 3");
        assertThat(restored.problems()).anyMatch(problem -> problem.contains("--sequence 3"));

        restored.names.publish(key, new Terms(value, 3, Duration.ofDays(1), Duration.ofMinutes(5), true));
        assertThat(restored.run("publish", "/ipns/" + name)).startsWith("Published");
        assertThat(before.run("routing", "resolve", name)).isEqualTo(value);
    }

    private static Terms terms(String value) {
        return new Terms(value, 0, Duration.ofDays(1), Duration.ofMinutes(5), true);
    }

    @Test
    @Tag("slow")
    void a_server_resets_malformed_oversized_and_forged_requests_and_continues() throws Exception {
        PublicNode server = server();
        IpnsKey key = key();
        byte[] own = RecordValidator.keyOf(key.name().id());
        byte[] record =
                IpnsRecord.sign(key, terms("/ipfs/bafkqaaa"), Instant.now()).toBytes();
        byte[] expired =
                IpnsRecord.sign(key, terms("/ipfs/bafkqaaa"), Instant.EPOCH).toBytes();
        Connection connection =
                server.hosts.createTemporary(HostFactory.Limits.DEFAULT).host().connect(server.address());

        for (byte[] request : List.of(
                new byte[] {-1},
                new byte[DhtMessage.MAX_REQUEST + 1],
                DhtMessage.putValue(own, expired).encode(),
                DhtMessage.putValue(RecordValidator.keyOf(key().name().id()), record)
                        .encode(),
                DhtMessage.putValue("/other/key".getBytes(UTF_8), record).encode())) {
            assertThatThrownBy(() -> call(connection, request)).isInstanceOf(IOException.class);
        }

        assertThat(server.ipfs.host().dht().storedRecords()).isZero();
        assertThat(call(connection, DhtMessage.putValue(own, record).encode())
                        .value()
                        .orElseThrow())
                .isEqualTo(record);
        await().until(() -> server.problems().toString().contains("no DHT server responds"));
    }

    private static DhtMessage call(Connection connection, byte[] request) throws IOException {
        try (Stream stream = connection.open(PROTOCOL)) {
            Delimited.write(stream, request);
            return DhtMessage.decode(Delimited.read(stream.input(), DhtMessage.MAX_RESPONSE));
        }
    }

    @Test
    @Tag("slow")
    void an_address_past_its_connection_limit_is_refused_and_members_are_served() throws Exception {
        PublicNode server = server();
        Cid cid = server.add(random(40));
        for (int i = 0; i < 8; i++) {
            server.hosts.createTemporary(HostFactory.Limits.DEFAULT).host().connect(server.address());
        }
        Host ninth = server.hosts.createTemporary(HostFactory.Limits.DEFAULT).host();
        assertThatThrownBy(() -> ninth.connect(server.address())).isInstanceOf(IOException.class);

        PublicNode member = node();
        member.memberHost.connect(server.memberHost.id(), List.of());
        assertThat(member.content.block(cid)).isEqualTo(random(40));
    }

    @Test
    @Tag("slow")
    void in_the_wan_a_private_address_is_dialled_only_if_it_is_the_bootstrap_address() throws Exception {
        PublicNode node = node();
        Multiaddr allowed = bareHost(node);
        Multiaddr other = bareHost(node);
        node.start(Map.of("bootstrap", bootstrap(allowed), "dht", "wan"));
        await().until(() -> node.host().connection(allowed.peer().orElseThrow()).isPresent());

        assertThatThrownBy(() -> node.host().connect(other)).hasMessageContaining("not a public address");
        Multiaddr named = Multiaddr.parse(other.toString().replace("/ip4/127.0.0.1", "/dns4/localhost"));
        assertThatThrownBy(() -> node.host().connect(named)).hasMessageContaining("not a public address");
        assertThat(node.run("public")).contains("client");
    }
}
