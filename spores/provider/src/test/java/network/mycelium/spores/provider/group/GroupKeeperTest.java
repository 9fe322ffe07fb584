package network.mycelium.spores.provider.group;

import static network.mycelium.spores.provider.group.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.group.TestNodes.Node;
import network.mycelium.spores.provider.surroundings.Founding;
import network.mycelium.spores.provider.surroundings.MemberReport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life of the group on nodes that come, go and die.
@Tag("slow")
class GroupKeeperTest {
    @TempDir
    Path folder;

    private TestNodes nodes;

    @BeforeEach
    void begin() {
        nodes = new TestNodes(folder);
    }

    @AfterEach
    void end() throws Exception {
        nodes.close();
    }

    private void grow(int size) {
        while (nodes.all.size() < size) {
            nodes.add();
        }
        nodes.awaitVoters(Membership.voters(size));
    }

    @Test
    void one_node_is_a_group_at_once_and_goes_on_after_a_crash() throws Exception {
        Node only = nodes.add();
        nodes.put("a", "1");
        assertThat(only.keeper.members()).containsExactly(only.id);
        await().atMost(SOON).until(() -> only.keeper.why().isEmpty());
        only.kill();
        only.start();
        assertThat(nodes.get("a")).contains("1");
    }

    @Test
    void a_dead_leader_has_a_successor_and_another_node_takes_its_place() throws Exception {
        grow(6);
        nodes.put("a", "1");
        Node spare = nodes.all.stream()
                .filter(node -> node.keeper.here().isEmpty())
                .findFirst()
                .orElseThrow();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(spare.keeper.members())
                        .as("a node outside knows the members")
                        .hasSize(5)
                        .startsWith(nodes.leader().id));
        Node dead = nodes.leader();
        dead.kill();
        nodes.put("a", "2");
        await().atMost(SOON).until(() -> spare.keeper.here().isPresent());
        nodes.awaitVoters(5);
        assertThat(nodes.leader().keeper.members())
                .hasSize(5)
                .contains(spare.id)
                .doesNotContain(dead.id);

        dead.start();
        await().atMost(SOON)
                .until(() -> dead.keeper.report().map(MemberReport::state).equals(Optional.of(MemberReport.State.SPARE))
                        || dead.keeper.here().isEmpty() && dead.keeper.report().isPresent());
        assertThat(nodes.get("a")).contains("2");
    }

    @Test
    void members_whose_disks_failed_start_again_by_themselves() throws Exception {
        grow(3);
        nodes.put("a", "1");
        nodes.all.forEach(Node::failDisk);

        nodes.put("b", "2");

        assertThat(nodes.get("a")).contains("1");
        nodes.awaitVoters(3);
    }

    @Test
    void nothing_is_lost_when_all_die() throws Exception {
        grow(3);
        nodes.put("a", "1");
        for (Node node : nodes.all) {
            node.kill();
        }
        for (Node node : nodes.all) {
            node.start();
        }
        assertThat(nodes.get("a")).contains("1");
    }

    @Test
    void one_of_two_that_dies_leaves_a_group_that_waits_for_an_operator() throws Exception {
        grow(2);
        nodes.put("a", "1");
        Node dead = nodes.leader();
        Node left = nodes.all.stream().filter(node -> node != dead).findFirst().orElseThrow();
        dead.kill();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(left.keeper.why())
                        .contains("2 of 2 members must respond", "unreachable: node" + dead.number, "spore force"));
        assertThat(left.keeper.isLost(java.time.Duration.ofSeconds(1))).isTrue();
        assertThat(left.keeper.isLost(Duration.ofMillis(1))).isTrue();
        left.keeper.force(left.keeper.plan(), epoch -> epoch == 2);
        assertThat(nodes.get("a")).contains("1");
        nodes.put("a", "2");
        assertThat(left.keeper.here().orElseThrow().readLocal(Store::revision).get(10, TimeUnit.SECONDS))
                .as("no revision comes twice, whatever the dead one had")
                .isGreaterThan(1_000_000_000);

        dead.start();
        nodes.awaitVoters(2);
        assertThat(dead.configuration().orElseThrow().voters()).hasSize(2);
        assertThat(nodes.get("a")).contains("2");
        assertThat(nodes.founding.orElseThrow().epoch()).isEqualTo(2);
        awaitLaterJournalAlone(dead);
    }

    @Test
    void a_member_keeps_its_journal_until_the_later_group_lives() throws Exception {
        grow(2);
        nodes.put("a", "1");
        Node heir = nodes.all.get(0);
        Node other = nodes.all.get(1);
        String mark = heir.keeper.report().orElseThrow().mark();
        heir.kill();
        nodes.founding = Optional.of(new Founding(2, heir.id + "#" + mark, Founding.NOTHING));
        for (int i = 0; i < 2; i++) {
            await().atMost(SOON).until(() -> other.keeper.why().contains("2 of 2 members must respond"));
            assertThat(stores(other)).singleElement().asString().startsWith("primary-1-");
            assertThat(other.keeper.epoch()).isEqualTo(1);
            other.kill();
            other.start();
        }
        heir.start();
        nodes.awaitVoters(2);
        assertThat(nodes.get("a")).contains("1");
        awaitLaterJournalAlone(other);
    }

    /// The journal of the first group goes once the node belongs to the later one.
    private static void awaitLaterJournalAlone(Node node) {
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(stores(node)).singleElement().asString().startsWith("primary-2-"));
    }

    @Test
    void half_of_the_members_may_be_let_go_on_and_fewer_may_not() throws Exception {
        grow(3);
        List<Node> three = List.copyOf(nodes.all);
        three.get(0).kill();
        three.get(1).kill();
        Node left = three.get(2);
        await().atMost(SOON).until(() -> left.keeper.why().contains("2 of 3 members must respond"));
        assertThat(left.keeper.isLost(Duration.ofMillis(1))).isFalse();
    }

    private static List<String> stores(Node node) throws Exception {
        try (Stream<Path> files = Files.list(node.home().resolve("network.mycelium.spores"))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Test
    void one_of_two_that_stops_in_good_order_leaves_the_other_one_working() throws Exception {
        grow(2);
        for (int i = 0; i < 2; i++) {
            Node going = nodes.all.get(i);
            going.stop();
            nodes.put("a", "" + i);
            going.start();
            nodes.awaitVoters(2);
        }
        assertThat(nodes.get("a")).contains("1");
    }

    @Test
    void a_damaged_journal_is_begun_anew_from_the_others() throws Exception {
        grow(3);
        for (int i = 0; i < 50; i++) {
            nodes.put("key" + i, "some text");
        }
        Node hurt = nodes.all.get(2);
        String before = hurt.keeper.report().orElseThrow().mark();
        hurt.kill();
        damage(hurt);
        hurt.start();
        await().atMost(SOON)
                .until(() -> hurt.keeper
                        .here()
                        .filter(group ->
                                !hurt.keeper.report().orElseThrow().mark().equals(before))
                        .isPresent());
        nodes.awaitVoters(3);
        assertThat(nodes.leader().keeper.members()).extracting(PeerId::toString).contains(hurt.id.toString());
        assertThat(stores(hurt)).anyMatch(name -> name.startsWith("primary-") && name.contains(before));
    }

    private static void damage(Node node) throws Exception {
        try (Stream<Path> files = Files.walk(node.home())) {
            Path log = files.filter(
                            file -> Files.isRegularFile(file) && file.toString().contains("primary-"))
                    .max(java.util.Comparator.comparingLong(
                            file -> file.toFile().length()))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(log);
            // Records are filled up to eight bytes with what nobody reads, wherever one ends.
            for (int at = 1_500; at < 1_508; at++) {
                bytes[at] ^= 1;
            }
            Files.write(log, bytes);
        }
    }

    @Test
    void who_is_expelled_from_the_network_belongs_to_the_group_no_more() {
        grow(4);
        Node out = nodes.all.stream()
                .filter(node -> node.keeper.here().isPresent() && !node.leads())
                .findFirst()
                .orElseThrow();
        nodes.expelled.put(out.id.toString(), true);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(nodes.leader().keeper.members()).hasSize(3).doesNotContain(out.id));
    }

    @Test
    void a_spare_node_replaces_a_cloned_voter() {
        grow(4);
        Node twice = nodes.all.stream()
                .filter(node -> node.keeper.here().isPresent() && !node.leads())
                .findFirst()
                .orElseThrow();
        nodes.cloned.put(twice.id.toString(), true);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(nodes.leader().keeper.members()).hasSize(3).doesNotContain(twice.id));
    }

    private static void delete(Path directory) throws Exception {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }

    private static long revision(Node node) throws Exception {
        return node.keeper.here().orElseThrow().read(Store::revision).get(30, TimeUnit.SECONDS);
    }

    @Test
    void members_save_the_keys_that_a_forced_empty_group_lacks() throws Exception {
        grow(3);
        nodes.put("a", "1");
        Node founder = nodes.all.getFirst();
        Node other = nodes.all.getLast();
        await().atMost(SOON)
                .until(() -> other.keeper
                                .here()
                                .orElseThrow()
                                .readLocal(Store::revision)
                                .get()
                        == 1);
        for (Node node : nodes.all) {
            node.kill();
        }
        delete(founder.home());
        founder.start();
        await().atMost(SOON).until(() -> founder.keeper.report().isPresent());

        ForcePlan plan = founder.keeper.plan();
        assertThat(plan.isEmpty()).isTrue();
        assertThat(plan.preview().get()).contains("begins with no keys");
        founder.keeper.force(plan, epoch -> true);
        long first = revision(nodes.leader());
        assertThat(first).isGreaterThan(1_000_000_000);
        nodes.all.subList(1, 3).forEach(Node::start);
        nodes.awaitVoters(3);

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(other.saved().diverged()).hasSize(1));
        assertThat(Backup.read(other.saved().diverged().getFirst()).keys())
                .extracting(key -> key.key() + "=" + key.text())
                .containsExactly("a=1");
        await().atMost(SOON)
                .until(() -> other.keeper
                                .here()
                                .orElseThrow()
                                .readLocal(Store::revision)
                                .get()
                        == first);
    }

    @Test
    void a_forced_minority_shows_its_cost_and_the_majority_saves_what_it_acknowledged() throws Exception {
        grow(3);
        nodes.put("before", "1");
        Node alone = nodes.all.getFirst();
        await().atMost(SOON)
                .until(() -> alone.keeper
                                .here()
                                .orElseThrow()
                                .readLocal(Store::revision)
                                .get()
                        == 1);
        alone.kill();
        nodes.put("during", "2");
        List<Node> majority = nodes.all.subList(1, 3);
        for (Node node : majority) {
            node.kill();
        }
        alone.start();
        await().atMost(SOON).until(() -> alone.keeper.why().contains("no majority"));

        ForcePlan plan = alone.keeper.plan();
        assertThat(plan.preview().get())
                .contains("Unreachable voters: node2, node3 (2 of 3)", "log of node1", "1 keys, revision 1");
        alone.keeper.force(plan, epoch -> true);
        assertThat(nodes.get("during")).isEmpty();
        majority.forEach(Node::start);

        for (Node node : majority) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(node.saved().diverged()).hasSize(1));
            assertThat(Backup.read(node.saved().diverged().getFirst()).keys())
                    .extracting(KeyValue::key)
                    .containsExactly("before", "during");
        }
    }

    @Test
    void a_node_that_an_operator_removed_stays_out_although_it_runs() throws Exception {
        grow(3);
        Node out = nodes.leader();
        nodes.put(SystemKeys.REMOVED + out.id, "node");
        nodes.awaitVoters(2);
        Node spare = nodes.add();
        nodes.awaitVoters(3);
        assertThat(nodes.leader().keeper.members()).contains(spare.id).doesNotContain(out.id);
    }
}
