package network.mycelium.spores.provider.group;

import static network.mycelium.spores.provider.group.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.group.TestNodes.Node;
import network.mycelium.spores.provider.surroundings.MemberReport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What outdated reports and removals do to the journals of three voters.
@Tag("slow")
class JournalRetentionTest {
    @TempDir
    Path directory;

    private TestNodes nodes;
    private Node leader;
    private Node follower;
    private Node third;

    @BeforeEach
    void begin() throws Exception {
        nodes = new TestNodes(directory);
        for (int i = 0; i < 3; i++) {
            nodes.add();
        }
        nodes.awaitVoters(3);
        nodes.put("a", "1");
        leader = nodes.leader();
        List<Node> others = nodes.all.stream().filter(node -> node != leader).toList();
        follower = others.getFirst();
        third = others.getLast();
    }

    @AfterEach
    void end() throws Exception {
        nodes.close();
    }

    private static String mark(Node node) {
        return node.keeper.report().map(MemberReport::mark).orElse("");
    }

    private static List<String> journals(Node node) throws Exception {
        try (Stream<Path> files = Files.list(node.home().resolve("network.mycelium.spores"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("primary-"))
                    .toList();
        }
    }

    /// The report of the leader from the time when it was the only member.
    private MemberReport foundingReport() {
        String group = nodes.founding.orElseThrow().group();
        return new MemberReport(MemberReport.State.LEADS, group, mark(leader), List.of(mark(leader)), Optional.empty());
    }

    @Test
    void an_outdated_report_of_the_leader_removes_no_voter() throws Exception {
        String mark = mark(follower);
        leader.outdated = Optional.of(foundingReport());
        third.kill();
        leader.keeper.here().orElseThrow().close();

        await().atMost(SOON).until(() -> follower.keeper.why().contains("receives nothing"));

        assertThat(mark(follower)).isEqualTo(mark);
        third.start();
        await().atMost(SOON).until(() -> follower.leads() || third.leads());
    }

    @Test
    void a_former_leader_can_force_the_group_and_names_voters_without_their_journal() throws Exception {
        leader.outdated = Optional.of(foundingReport());
        for (Node node : List.of(follower, third)) {
            node.kill();
        }
        await().atMost(SOON).until(() -> !leader.leads());
        for (Node node : List.of(follower, third)) {
            Files.move(node.home(), directory.resolve("lost" + node.number));
            node.start();
        }

        String names =
                "without their journal, and cannot vote: node%d, node%d".formatted(follower.number, third.number);
        await().atMost(SOON).until(() -> leader.keeper.why().contains(names));

        assertThat(leader.keeper.why()).doesNotContain("Restart or reconnect");
        assertThat(leader.keeper.plan().preview().get()).contains(names);
    }

    @Test
    void nothing_is_signed_if_the_journal_of_the_new_group_cannot_be_written() throws Exception {
        follower.kill();
        third.kill();
        await().atMost(SOON).until(() -> leader.keeper.why().contains("no majority"));
        leader.full = true;

        assertThatThrownBy(() -> leader.keeper.force(leader.keeper.plan(), _ -> true))
                .hasMessageContainingAll("Nothing was signed", "disk is full");

        assertThat(nodes.founding.orElseThrow().epoch()).isOne();
    }

    @Test
    void a_removed_voter_retains_at_most_two_journals_and_saves_its_keys() throws Exception {
        for (int round = 0; round < 3; round++) {
            await().atMost(SOON).until(() -> nodes.leader() != follower || transferFrom(follower));
            String mark = mark(follower);
            nodes.put(SystemKeys.REMOVED + follower.id, "node");
            await().atMost(SOON).until(() -> !List.of(mark, "").contains(mark(follower)));

            assertThat(journals(follower)).hasSize(Math.min(round + 2, 3)).anyMatch(name -> name.contains(mark));
            assertThat(Backup.read(follower.saved().directory().resolve("removed"))
                            .keys())
                    .extracting(KeyValue::key)
                    .contains("a");
            nodes.delete(SystemKeys.REMOVED + follower.id);
            nodes.awaitVoters(3);
        }
    }

    private void copy(Path from, Path to) throws Exception {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private void rollBack(Node node) throws Exception {
        Files.move(node.home(), directory.resolve("lost"));
        Files.move(directory.resolve("snapshot"), node.home());
    }

    @Test
    void a_voter_saves_committed_keys_that_the_others_lost_while_it_was_away() throws Exception {
        third.kill();
        follower.kill();
        copy(follower.home(), directory.resolve("snapshot"));
        follower.start();
        nodes.put("b", "2");
        follower.kill();
        leader.kill();
        rollBack(follower);

        follower.start();
        third.start();
        nodes.put("c", "3");
        leader.start();
        await().atMost(SOON)
                .ignoreExceptions()
                .until(() -> leader.keeper
                        .here()
                        .orElseThrow()
                        .readLocal(store -> store.get("c").isPresent())
                        .get());
        try (Stream<Path> files = Files.list(leader.saved().directory())) {
            assertThat(Backup.read(files.findFirst().orElseThrow()).keys())
                    .extracting(KeyValue::key)
                    .contains("a", "b");
        }
    }

    @Test
    void a_node_that_goes_back_to_when_it_was_the_only_voter_does_not_lead_alone() throws Exception {
        nodes.close();
        nodes = new TestNodes(directory.resolve("young"));
        Node founder = nodes.add();
        nodes.put("a", "1");
        founder.kill();
        copy(founder.home(), directory.resolve("snapshot"));
        founder.start();
        nodes.add();
        nodes.add();
        nodes.awaitVoters(3);
        nodes.put("b", "2");
        founder.kill();
        rollBack(founder);

        founder.start();
        nodes.awaitVoters(3);
        await().atMost(SOON)
                .until(() -> founder.configuration().orElseThrow().voters().size() == 3);
        assertThat(nodes.get("b")).contains("2");
        for (Node node : nodes.all) {
            assertThat(node.saved().diverged()).isEmpty();
        }
    }

    /// A leader that removes itself knows that from its own log, and uses its journal further.
    private boolean transferFrom(Node node) {
        var _ = node.keeper.here().orElseThrow().transfer(third.id + "#" + mark(third));
        return false;
    }
}
