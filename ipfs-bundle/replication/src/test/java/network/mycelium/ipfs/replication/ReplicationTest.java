package network.mycelium.ipfs.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.replication.TestNodes.Node;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.talk.ReplicationRpc;
import network.mycelium.ipfs.replication.wire.Answer;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReplicationTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    private TestNodes nodes;

    @BeforeEach
    void open() {
        nodes = new TestNodes(folder);
    }

    @AfterEach
    void close() throws Exception {
        nodes.close();
    }

    private static byte[] random(Random random, int size) {
        byte[] data = new byte[size];
        random.nextBytes(data);
        return data;
    }

    @Test
    void every_file_is_read_on_all_survivors_after_a_node_died_with_its_store() throws Exception {
        var random = new Random(Seeds.first());
        List<Node> five = nodes.start(0, 5);
        Map<Cid, byte[]> files = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            byte[] data = random(random, i % 8 == 0 ? 3_000_000 : random.nextInt(1, 100_000));
            files.put(five.get(i % 5).add(data, StorageClass.values()[i % 4]), data);
        }
        await().atMost(LIMIT).until(() -> five.getFirst().replication.overview().missing() == 0);

        Node dead = five.get(random.nextInt(5));
        dead.kill();

        await().atMost(LIMIT)
                .untilAsserted(() -> files.keySet()
                        .forEach(root -> assertThat(nodes.holders(root)).isGreaterThanOrEqualTo(2)));
        await().atMost(LIMIT)
                .until(() -> nodes.living.values().stream()
                        .allMatch(node -> node.replication.overview().missing() == 0));
        for (Node survivor : nodes.living.values()) {
            try (Reading reading = survivor.content.read(LIMIT)) {
                for (Map.Entry<Cid, byte[]> file : files.entrySet()) {
                    try (InputStream in = reading.open(file.getKey())) {
                        assertThat(in.readAllBytes()).isEqualTo(file.getValue());
                    }
                }
            }
        }
    }

    @Test
    void a_strong_add_returns_with_its_replicas_or_says_what_is_missing() throws Exception {
        List<Node> three = nodes.start(0, 3);
        Cid root = three.getFirst().add(new byte[] {1});
        three.getFirst().replication.keep(root, StorageClass.STANDARD, Consistency.STRONG, LIMIT);
        assertThat(nodes.holders(root)).isEqualTo(3);

        Cid other = three.getFirst().add(new byte[] {2});
        three.getFirst().replication.keep(other, StorageClass.PUBLIC, Consistency.CAUSAL, LIMIT);
        assertThat(three).allMatch(node -> node.replication.why(other).pin().isPresent());

        assertThatThrownBy(() -> three.getFirst()
                        .replication
                        .keep(root, StorageClass.CRITICAL, Consistency.STRONG, Duration.ofMillis(10)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("3 of 4 replicas exist");
    }

    @Test
    void replicas_move_away_from_a_node_that_is_trusted_no_more() throws Exception {
        List<Node> five = nodes.start(0, 5);
        Cid root = five.getFirst().add(new byte[] {1}, StorageClass.STANDARD);
        await().atMost(LIMIT).until(() -> nodes.holders(root) == 3);
        Node bad =
                five.stream().skip(1).filter(node -> node.has(root)).findFirst().orElseThrow();

        nodes.trust.put(bad.id(), 0.4);

        await().atMost(LIMIT).until(() -> !bad.has(root));
        assertThat(nodes.holders(root)).isEqualTo(3);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(five.getFirst().replication.why(root).places())
                                .filteredOn(Explanation.Place::there)
                                .hasSize(3)
                                .extracting(Explanation.Place::peer)
                                .doesNotContain(bad.id()));
    }

    @Test
    void a_file_lies_where_the_network_decides() throws Exception {
        List<Node> four = nodes.start(0, 4);
        Node owner = four.getFirst();
        Cid root = owner.add(new byte[] {1}, StorageClass.STANDARD);
        await().atMost(LIMIT).until(() -> nodes.holders(root) == 3);
        List<Node> others = four.subList(1, 4);
        Node without =
                others.stream().filter(node -> !node.has(root)).findFirst().orElseThrow();
        Node with = others.stream().filter(node -> node.has(root)).findFirst().orElseThrow();
        nodes.trust.put(without.id(), 0.1);

        nodes.rules.put(root, new PlacementRule(List.of(without.id()), List.of(with.id()), false, "licence"));
        await().atMost(LIMIT).until(() -> without.has(root) && !with.has(root));
        assertThat(owner.replication.why(root).rule().reason()).isEqualTo("licence");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(owner.replication.why(root).places())
                        .filteredOn(place -> place.peer().equals(without.id()))
                        .extracting(Explanation.Place::why)
                        .containsExactly("required by a placement rule"));

        nodes.rules.put(root, new PlacementRule(List.of(), List.of(), true, ""));
        await().atMost(LIMIT).until(() -> others.stream().noneMatch(node -> node.has(root)));
        assertThat(owner.has(root)).as("its user pinned it there").isTrue();
        await().atMost(LIMIT).until(() -> owner.replication.overview().missing() == 0);
    }

    @Test
    void a_member_that_lies_removes_no_replica_and_fills_no_disk() throws Exception {
        List<Node> four = nodes.start(0, 4);
        Cid root = four.getFirst().add(new byte[] {1}, StorageClass.STANDARD);
        await().atMost(LIMIT).until(() -> nodes.holders(root) == 3);
        Cid stranger = Cid.parse("bafkreifzjut3te7nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e");

        var swarm = four.getLast().swarm;
        for (Node victim : four.subList(0, 3)) {
            // On its node's own protocol, as its node.
            try (Stream stream = swarm.open(victim.id(), ReplicationRpc.PROTOCOL)) {
                Delimited.write(stream, new Request.Leave(List.of(root)).toBytes());
                assertThat(Answer.parse(Delimited.read(stream.input(), 1000)).outcomes())
                        .hasSize(1);
            }
            try (Stream stream = swarm.open(victim.id(), ReplicationRpc.PROTOCOL)) {
                Delimited.write(stream, new Request.Keep(List.of(stranger)).toBytes());
                assertThat(Answer.parse(Delimited.read(stream.input(), 1000)).outcomes())
                        .containsAnyOf(Outcome.UNKNOWN, Outcome.DENIED);
            }
        }
        nodes.access.put(four.getLast().id(), Access.RESTRICTED);
        try (Stream stream = swarm.open(four.getFirst().id(), ReplicationRpc.PROTOCOL)) {
            Delimited.write(stream, new Request.Sum(0).toBytes());
            assertThatThrownBy(() -> Delimited.read(stream.input(), 1000)).isInstanceOf(IOException.class);
        }
        await().during(TestNodes.TICK.multipliedBy(3))
                .atMost(LIMIT)
                .until(() -> four.stream().filter(node -> node.has(root)).count() >= 3);
    }

    @Test
    void pins_of_a_revoked_member_survive_a_restart_of_all_until_an_operator_drops_them() throws Exception {
        List<Node> four = nodes.start(0, 4);
        Node owner = four.getFirst();
        Cid alone = owner.add(new byte[] {1}, StorageClass.STANDARD);
        Cid shared = owner.add(new byte[] {2}, StorageClass.STANDARD);
        four.getLast().add(new byte[] {2}, StorageClass.STANDARD);
        await().atMost(LIMIT).until(() -> nodes.holders(alone) == 3 && nodes.holders(shared) >= 3);

        owner.kill();
        nodes.revoked.add(owner.id());
        await().during(TestNodes.TICK.multipliedBy(5)).atMost(LIMIT).until(() -> nodes.holders(alone) == 3);
        List<Node> rest = new ArrayList<>();
        for (Node node : four.subList(1, 4)) {
            node.stop();
        }
        for (Node node : four.subList(1, 4)) {
            rest.add(node.again());
        }
        Node operator = rest.getFirst();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.replication.why(alone).pin())
                        .hasValueSatisfying(pin -> {
                            assertThat(pin.owners()).containsExactly(owner.id());
                            assertThat(pin.holders()).hasSize(3);
                        }));

        assertThatThrownBy(() -> operator.replication.unpinRevoked(List.of(owner.id())))
                .hasMessageContaining("Only an operator");
        nodes.access.put(operator.id(), Access.FULL);
        operator.replication.unpinRevoked(List.of(owner.id()));
        await().atMost(LIMIT).until(() -> nodes.holders(alone) == 0);
        assertThat(nodes.holders(shared)).isEqualTo(3);
    }

    @Test
    void what_is_unpinned_goes_also_from_a_node_that_was_away() throws Exception {
        List<Node> three = nodes.start(0, 3);
        Node owner = three.getFirst();
        Cid root = owner.add(new byte[] {1});
        owner.replication.pinned(root);
        await().atMost(LIMIT).until(() -> nodes.holders(root) == 3);
        Node away = three.getLast();
        away.stop();

        owner.store.pins().remove(root);
        await().atMost(LIMIT).until(() -> nodes.holders(root) == 0);

        Node back = away.again();
        assertThat(back.pinnedAtStart).isEqualTo(1);
        await().atMost(LIMIT).until(() -> !back.has(root));
        assertThat(nodes.holders(root)).isZero();
    }
}
