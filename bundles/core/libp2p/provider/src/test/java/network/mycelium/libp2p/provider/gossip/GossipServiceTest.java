package network.mycelium.libp2p.provider.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.Topic;
import network.mycelium.libp2p.Topic.Verdict;
import network.mycelium.libp2p.core.gossip.GossipConfig;
import network.mycelium.libp2p.core.gossip.GossipMessage;
import network.mycelium.libp2p.core.gossip.Rpc;
import network.mycelium.libp2p.core.gossip.Rpc.Prune;
import network.mycelium.libp2p.core.gossip.Rpc.Suggested;
import network.mycelium.libp2p.core.gossip.ScoreConfig;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.record.PeerRecord;
import network.mycelium.libp2p.hostile.DeafGossipPeer;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class GossipServiceTest {
    private final List<Node> nodes = new ArrayList<>();

    private static final class Node implements AutoCloseable {
        private final NodeKey key;
        private final Swarm swarm;
        private final GossipService gossip;
        private final Set<String> got = ConcurrentHashMap.newKeySet();
        private Topic topic;

        private Node() throws IOException {
            byte[] seed = new byte[32];
            new SecureRandom().nextBytes(seed);
            key = new NodeKey(seed);
            swarm = new Swarm(key, Settings.DEFAULT, new PeerBook()).start();
            gossip = new GossipService(swarm, swarm.book(), key, GossipConfig.DEFAULT, ScoreConfig.DEFAULT).start();
            swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        }

        private void follow(String name) {
            topic = gossip.join(name);
            topic.subscribe(m -> got.add(new String(m.data(), StandardCharsets.UTF_8)));
        }

        @Override
        public void close() {
            gossip.close();
            swarm.close();
        }
    }

    private Node node() throws IOException {
        var node = new Node();
        nodes.add(node);
        return node;
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    @Test
    void ten_nodes_in_a_line_and_a_ring_hear_each_other() throws Exception {
        for (int i = 0; i < 10; i++) {
            node().follow("news");
        }
        for (int i = 0; i < 10; i++) {
            Node next = nodes.get((i + 1) % 10);
            nodes.get(i).swarm.connect(next.swarm.id(), next.swarm.addresses());
        }
        await().until(() ->
                nodes.stream().allMatch(n -> n.gossip.topics().getFirst().mesh() == 2));
        assertThat(nodes.getFirst().swarm.connections().getFirst().streams())
                .extracting(Stream::protocol)
                .contains("/meshsub/1.3.0");
        for (int i = 0; i < 10; i++) {
            nodes.get(i).topic.publish(("from " + i).getBytes(StandardCharsets.UTF_8));
        }
        await().untilAsserted(() ->
                assertThat(nodes).allSatisfy(n -> assertThat(n.got).hasSize(10)));
    }

    @Test
    void who_finds_a_full_mesh_is_told_of_others_and_connects_to_them() throws Exception {
        Node hub = node();
        hub.follow("t");
        for (int i = 0; i < 12; i++) {
            Node leaf = node();
            leaf.follow("t");
            leaf.swarm.connect(hub.swarm.id(), hub.swarm.addresses());
        }
        List<Node> leaves = nodes.subList(1, nodes.size());
        // The hub takes six at most; nobody but the hub has told the others whom else there is.
        await().untilAsserted(() -> {
            assertThat(hub.gossip.topics().getFirst().mesh()).isLessThanOrEqualTo(GossipConfig.DEFAULT.dHigh());
            assertThat(leaves)
                    .allSatisfy(leaf ->
                            assertThat(leaf.gossip.topics().getFirst().mesh()).isPositive());
            assertThat(leaves.stream()
                            .filter(leaf -> leaf.swarm.connections().size() > 1)
                            .count())
                    .isGreaterThanOrEqualTo(6);
        });
    }

    @Test
    void only_what_a_suggested_peer_signed_itself_is_followed() throws Exception {
        Node good = node();
        good.follow("t");
        Node genuine = node();
        Node imitated = node();
        Node other = node();
        Node teller = node();
        teller.swarm.connect(good.swarm.id(), good.swarm.addresses());
        await().until(() -> teller.swarm.peer(good.swarm.id()).isPresent()
                && teller.swarm.peer(good.swarm.id()).orElseThrow().protocols().contains("/meshsub/1.2.0"));
        byte[] cut = record(other);
        cut[cut.length - 1] ^= 1;
        Rpc rpc = Rpc.parse(new byte[0]);
        rpc.prune()
                .add(new Prune(
                        "t",
                        List.of(
                                new Suggested(imitated.key.peerId().bytes(), record(genuine)),
                                new Suggested(other.key.peerId().bytes(), cut),
                                new Suggested(new byte[] {1, 2, 3}, record(other)),
                                new Suggested(genuine.key.peerId().bytes(), record(genuine))),
                        60));
        try (Stream stream = teller.swarm.open(good.swarm.id(), "/meshsub/1.2.0")) {
            byte[] bytes = Delimited.frame(rpc.bytes());
            stream.write(bytes, 0, bytes.length);
            await().until(() -> good.swarm.connection(genuine.swarm.id()).isPresent());
        }
        assertThat(good.swarm.connection(imitated.swarm.id())).isEmpty();
        assertThat(good.swarm.connection(other.swarm.id())).isEmpty();
    }

    @Test
    void records_of_peers_that_cannot_be_reached_are_not_kept() throws Exception {
        Node good = node();
        good.follow("t");
        Node teller = node();
        Node genuine = node();
        connectAndIdentify(teller, good);
        List<PeerId> made = new ArrayList<>();
        try (Stream stream = teller.swarm.open(good.swarm.id(), "/meshsub/1.2.0")) {
            for (int i = 0; i < 6; i++) {
                byte[] seed = new byte[32];
                seed[0] = (byte) (i + 1);
                var key = new NodeKey(seed);
                made.add(key.peerId());
                byte[] signed =
                        new PeerRecord(key.peerId(), 1, List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/1"))).seal(key);
                suggest(stream, new Suggested(key.peerId().bytes(), signed));
            }
            suggest(stream, new Suggested(genuine.key.peerId().bytes(), record(genuine)));
            await().until(() -> good.swarm.connection(genuine.swarm.id()).isPresent());
        }
        assertThat(made).noneMatch(id -> good.swarm.peer(id).isPresent());
    }

    private static void suggest(Stream stream, Suggested other) throws IOException {
        Rpc rpc = Rpc.parse(new byte[0]);
        rpc.prune().add(new Prune("t", List.of(other), 60));
        byte[] bytes = Delimited.frame(rpc.bytes());
        stream.write(bytes, 0, bytes.length);
    }

    private static void connectAndIdentify(Node from, Node to) throws IOException {
        from.swarm.connect(to.swarm.id(), to.swarm.addresses());
        await().until(() -> from.swarm.peer(to.swarm.id()).isPresent()
                && from.swarm.peer(to.swarm.id()).orElseThrow().protocols().contains("/meshsub/1.2.0"));
    }

    @Test
    void a_peer_whose_socket_is_stuck_holds_up_neither_who_publishes_nor_the_others() throws Exception {
        Node node = node();
        Node other = node();
        node.follow("t");
        other.follow("t");
        other.swarm.connect(node.swarm.id(), node.swarm.addresses());
        var address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(node.swarm
                        .addresses()
                        .getFirst()
                        .value(Multiaddr.Protocol.TCP)
                        .orElseThrow()));
        try (var deaf = new DeafGossipPeer(address, "t")) {
            await().until(() -> node.topic.peers().size() == 2
                    && node.gossip.topics().getFirst().mesh() == 2);
            node.topic.publish("so far".getBytes(StandardCharsets.UTF_8));
            deaf.hear("so far");
            byte[] large = new byte[500_000];
            // More than all buffers of the sockets hold.
            for (int i = 0; i < 40; i++) {
                String text = "message " + i + ".";
                System.arraycopy(text.getBytes(StandardCharsets.UTF_8), 0, large, 0, text.length());
                node.topic.publish(large);
                await().until(() -> other.got.stream().anyMatch(got -> got.startsWith(text)));
            }
            assertThat(other.got).filteredOn(got -> got.startsWith("message ")).hasSize(40);
        }
    }

    private static byte[] record(Node node) {
        return new PeerRecord(node.key.peerId(), 1, node.swarm.addresses()).seal(node.key);
    }

    @Test
    void a_validator_that_takes_its_time_holds_up_nobody_but_who_sent_the_message() throws Exception {
        Node judge = node();
        Node slow = node();
        Node quick = node();
        nodes.forEach(node -> node.follow("t"));
        var judging = new CountDownLatch(1);
        var judged = new CountDownLatch(1);
        judge.topic.validate(message -> {
            if (message.data()[0] == 's') {
                judging.countDown();
                try {
                    judged.await();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
            return Verdict.ACCEPT;
        });
        slow.swarm.connect(judge.swarm.id(), judge.swarm.addresses());
        quick.swarm.connect(judge.swarm.id(), judge.swarm.addresses());
        await().until(() ->
                nodes.stream().allMatch(node -> node.gossip.topics().getFirst().mesh() > 0)
                        && judge.gossip.topics().getFirst().mesh() == 2);
        try {
            slow.topic.publish("slow".getBytes(StandardCharsets.UTF_8));
            judging.await();
            quick.topic.publish("quick".getBytes(StandardCharsets.UTF_8));
            await().until(() -> judge.got.contains("quick") && slow.got.contains("quick"));
            judge.topic.publish("own".getBytes(StandardCharsets.UTF_8));
            await().until(() -> quick.got.contains("own"));
            assertThat(judge.gossip.topics().getFirst().delivered()).isEqualTo(1);
            assertThat(judge.got).doesNotContain("slow");
        } finally {
            judged.countDown();
        }
        await().until(() -> judge.got.contains("slow") && quick.got.contains("slow"));
    }

    @Test
    void who_sends_what_the_validator_rejects_loses_its_score() throws Exception {
        Node good = node();
        Node bad = node();
        good.follow("t");
        good.topic.validate(m -> m.data()[0] == 'x' ? Verdict.REJECT : Verdict.ACCEPT);
        bad.follow("t");
        bad.swarm.connect(good.swarm.id(), good.swarm.addresses());
        await().until(() -> bad.topic.peers().size() == 1 && good.topic.peers().size() == 1);
        bad.topic.publish("fine".getBytes(StandardCharsets.UTF_8));
        await().until(() -> good.got.contains("fine"));
        for (int i = 0; i < 6; i++) {
            bad.topic.publish(("x" + i).getBytes(StandardCharsets.UTF_8));
        }
        await().until(() -> good.gossip.scores().getFirst().score() < ScoreConfig.DEFAULT.graylist());
        bad.topic.publish("too late".getBytes(StandardCharsets.UTF_8));
        await().until(() -> good.gossip.topics().getFirst().mesh() == 0);
        assertThat(good.got).containsExactly("fine");
    }

    @Test
    void a_message_that_its_author_did_not_sign_is_rejected() throws Exception {
        Node good = node();
        good.follow("t");
        Node liar = node();
        liar.swarm.connect(good.swarm.id(), good.swarm.addresses());
        await().until(() -> liar.swarm.peer(good.swarm.id()).isPresent()
                && liar.swarm.peer(good.swarm.id()).orElseThrow().protocols().contains("/meshsub/1.2.0"));
        GossipMessage real = GossipMessage.sign(liar.key, "t", new byte[8], "real".getBytes(StandardCharsets.UTF_8));
        var forged = new GossipMessage(
                real.from(),
                "forged".getBytes(StandardCharsets.UTF_8),
                real.seqno(),
                "t",
                real.signature(),
                real.key());
        try (Stream stream = liar.swarm.open(good.swarm.id(), "/meshsub/1.2.0")) {
            for (GossipMessage message : List.of(forged, real)) {
                Rpc rpc = Rpc.parse(new byte[0]);
                rpc.messages().add(message);
                byte[] bytes = Delimited.frame(rpc.bytes());
                stream.write(bytes, 0, bytes.length);
            }
            // The forged one came first and under the same id; it must not stand in the way of the real one.
            await().until(() -> good.got.contains("real"));
        }
        assertThat(good.got).containsExactly("real");
        assertThat(good.gossip.topics().getFirst().rejected()).isEqualTo(1);
    }

    /// Each of a hundred messages arrives before the next one is published.
    private static void assertDelivers(Node from, Node to, String name) {
        for (int i = 0; i < 100; i++) {
            String text = name + i;
            from.topic.publish(text.getBytes(StandardCharsets.UTF_8));
            await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(() -> to.got.contains(text));
        }
    }

    /// All that an RPC can hold, made up anew each time.
    private static Rpc rubbish(Random random) {
        Rpc rpc = Rpc.parse(new byte[0]);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            ids.add(Long.toHexString(random.nextLong()));
        }
        rpc.subscriptions().add(new Rpc.Subscription(true, "topic" + random.nextLong()));
        rpc.have().add(new Rpc.Have("t", ids));
        rpc.want().addAll(ids);
        rpc.dontWant().addAll(ids);
        rpc.graft().add("t");
        rpc.graft().add("topic" + random.nextLong());
        rpc.prune().add(new Prune("t", List.of(), 1));
        rpc.messages()
                .add(new GossipMessage(
                        ids.get(0).getBytes(StandardCharsets.UTF_8),
                        new byte[100],
                        new byte[8],
                        "t",
                        new byte[64],
                        new byte[0]));
        return rpc;
    }

    @Test
    void a_flood_of_rpcs_leaves_the_others_served_and_costs_the_flooder_its_score() throws Exception {
        Node one = node();
        Node two = node();
        Node flooder = node();
        one.follow("t");
        two.follow("t");
        one.swarm.connect(two.swarm.id(), two.swarm.addresses());
        await().until(() -> one.gossip.topics().getFirst().mesh() == 1
                && two.gossip.topics().getFirst().mesh() == 1);
        assertDelivers(one, two, "calm");

        flooder.swarm.connect(two.swarm.id(), two.swarm.addresses());
        long seed = Seeds.first();
        var random = new Random(seed);
        var over = new AtomicBoolean();
        var sent = new AtomicLong();
        Thread thread = Thread.startVirtualThread(() -> {
            while (!over.get()) {
                try (Stream stream = flooder.swarm.open(two.swarm.id(), "/meshsub/1.1.0")) {
                    while (!over.get()) {
                        byte[] bytes = Delimited.frame(rubbish(random).bytes());
                        stream.write(bytes, 0, bytes.length);
                        sent.incrementAndGet();
                    }
                } catch (IOException e) {
                    // Refused, as it should be; it goes on trying.
                    Thread.yield();
                }
            }
        });
        try {
            await().until(() -> sent.get() > 100);
            assertDelivers(one, two, "beside");
            await().until(() -> two.gossip.scores().stream()
                    .anyMatch(s -> s.peer().equals(flooder.swarm.id()) && s.score() < ScoreConfig.DEFAULT.graylist()));
        } finally {
            over.set(true);
            thread.join();
        }
        assertThat(two.gossip.topics()).hasSize(1);
    }

    @Test
    void mutated_rpcs_are_refused_or_read_and_nothing_else() {
        long seed = Seeds.first();
        var random = new Random(seed);
        byte[] keySeed = new byte[32];
        Rpc rpc = Rpc.parse(new byte[0]);
        rpc.messages().add(GossipMessage.sign(new NodeKey(keySeed), "topic", new byte[8], new byte[50]));
        rpc.subscriptions().add(new Rpc.Subscription(true, "topic"));
        rpc.have().add(new Rpc.Have("topic", List.of("a", "b")));
        rpc.want().add("c");
        rpc.graft().add("topic");
        rpc.prune().add(new Prune("topic", List.of(), 60));
        rpc.dontWant().add("d");
        byte[] good = rpc.bytes();
        assertThat(Rpc.parse(good).bytes()).isEqualTo(good);
        for (int i = 0; i < Seeds.rounds(100_000); i++) {
            byte[] bytes = good.clone();
            for (int k = random.nextInt(4); k >= 0; k--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                Rpc.parse(bytes).messages().forEach(GossipMessage::id);
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
    }

    @Test
    void a_message_that_is_too_large_is_refused_at_once() throws Exception {
        Node node = node();
        node.follow("t");
        assertThatThrownBy(() -> node.topic.publish(new byte[GossipConfig.DEFAULT.maxMessage() + 1]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("exceeds the limit");
        assertThatThrownBy(() -> node.gossip.join("")).hasMessageContaining("1 to 1024 bytes");
    }
}
