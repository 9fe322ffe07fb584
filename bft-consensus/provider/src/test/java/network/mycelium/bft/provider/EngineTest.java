package network.mycelium.bft.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.provider.decision.OpenVotes;
import network.mycelium.bft.provider.replica.ValidatorActivity.State;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Validators decide about what lies on the board of their network, whoever of them dies or is replaced.
@Timeout(300)
@Tag("slow")
class EngineTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    Path temp;

    private TestNodes nodes;

    @BeforeEach
    void begin() {
        nodes = new TestNodes(temp);
    }

    @AfterEach
    void end() throws Exception {
        nodes.close();
    }

    private static Ledger ledger(TestNodes.Node node) {
        return node.engine.part().orElseThrow().ledger();
    }

    private void awaitOpen(Document<StatementDocument> document) {
        await().atMost(SOON)
                .until(() -> nodes.all().stream()
                        .allMatch(node -> node.sees(() -> ledger(node).open().stream()
                                .anyMatch(open -> open.statement().equals(document)))));
    }

    private void vote(Document<StatementDocument> document, boolean yes, int... numbers) {
        for (int number : numbers) {
            nodes.get(number).vote(document, yes);
        }
    }

    private void awaitHolds(Document<StatementDocument> document) {
        await().atMost(SOON).until(() -> nodes.holds(document));
    }

    @Test
    void validators_whose_disks_failed_start_again_by_themselves() {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        awaitOpen(nodes.say("directive", "weather", 1));
        nodes.all().forEach(TestNodes.Node::failDisk);

        Document<StatementDocument> wanted = nodes.say("directive", "tide", 1);
        awaitOpen(wanted);
        vote(wanted, true, 1, 2, 3);

        awaitHolds(wanted);
    }

    @Test
    void what_a_quorum_wants_is_signed_by_all_and_holds() {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        Document<StatementDocument> wanted = nodes.say("directive", "weather", 1);
        awaitOpen(wanted);
        vote(wanted, true, 1, 2);
        assertThat(nodes.holds(wanted)).isFalse();
        vote(wanted, true, 3);
        awaitHolds(wanted);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                ledger(nodes.get(4)).accepted(wanted.content().register()))
                        .contains(wanted.hash()));
    }

    @Test
    void what_two_of_four_refuse_never_holds_and_is_not_asked_for_again() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        Document<StatementDocument> unwanted = nodes.say("directive", "miner", 1);
        awaitOpen(unwanted);
        vote(unwanted, true, 1, 2);
        vote(unwanted, false, 3, 4);
        await().atMost(SOON).until(() -> ledger(nodes.get(1)).open().isEmpty());
        assertThat(nodes.get(2)
                        .engine
                        .submit(new Propose(unwanted.bytes()))
                        .get(30, TimeUnit.SECONDS)
                        .code())
                .isEqualTo(Code.REFUSED);
        assertThat(nodes.holds(unwanted)).isFalse();
    }

    @Test
    void who_looks_on_proposes_too_and_hears_what_became_of_it() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4, 5);
        await().atMost(SOON).until(() -> nodes.get(5).engine.part().isPresent());
        byte[] document = nodes.get(5).draft("directive", "weather", new byte[0], SOON);
        assertThat(nodes.get(5)
                        .engine
                        .submit(new Propose(document))
                        .get(30, TimeUnit.SECONDS)
                        .code())
                .isEqualTo(Code.DONE);
        awaitOpen(Document.statement(document));
        assertThat(nodes.get(5).engine.part().orElseThrow().votes()).isFalse();
    }

    @Test
    void an_operators_word_is_enough_where_the_settings_say_so() {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        awaitHolds(nodes.say("publisher", "index", 1));
        Document<StatementDocument> others = nodes.say("publisher", "another", 2);
        awaitOpen(others);
        assertThat(nodes.holds(others)).isFalse();
    }

    @Test
    void nothing_is_lost_when_all_die_at_once() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        Document<StatementDocument> decided = nodes.say("directive", "weather", 1);
        Document<StatementDocument> open = nodes.say("directive", "greeter", 1);
        awaitOpen(decided);
        awaitOpen(open);
        vote(decided, true, 1, 2, 3);
        awaitHolds(decided);
        for (int number = 1; number <= 4; number++) {
            nodes.kill(number);
        }
        nodes.start(1, 2, 3, 4);
        awaitOpen(open);
        awaitHolds(decided);
        vote(open, true, 2, 3, 4);
        awaitHolds(open);
    }

    @Test
    void other_validators_go_on_with_what_those_before_left() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4, 5);
        Document<StatementDocument> open = nodes.say("directive", "weather", 1);
        awaitOpen(open);
        vote(open, true, 1, 2);
        nodes.kill(4);
        nodes.name(1, 2, 3, 5);
        await().atMost(SOON)
                .until(() ->
                        nodes.get(5).engine.part().filter(part -> part.votes()).isPresent());
        awaitOpen(open);
        // What was said before counts, though the votes do not.
        vote(open, true, 5);
        awaitHolds(open);

        // One that slept through it learns from the others how it began.
        nodes.start(4);
        await().atMost(SOON)
                .until(() -> nodes.get(4)
                        .engine
                        .part()
                        .filter(part -> part.ledger()
                                .accepted(open.content().register())
                                .isPresent())
                        .isPresent());
    }

    @Test
    void a_network_that_lost_half_of_its_validators_takes_the_decisions_back_and_begins_anew() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4, 5, 6);
        Document<StatementDocument> decided = nodes.say("directive", "weather", 1);
        awaitOpen(decided);
        vote(decided, true, 1, 2, 3);
        awaitHolds(decided);
        nodes.kill(3);
        nodes.kill(4);
        Document<StatementDocument> stuck = nodes.say("directive", "greeter", 1);
        vote(stuck, true, 1, 2);
        nodes.name(1, 2, 5, 6);
        await().atMost(SOON).until(() -> nodes.get(5).engine.why().contains("have not ended"));
        nodes.dismiss();
        await().atMost(SOON)
                .until(() ->
                        nodes.all().stream().allMatch(node -> node.engine.part().isEmpty()));
        nodes.name(1, 2, 5, 6);
        awaitOpen(stuck);
        vote(stuck, true, 5);
        awaitHolds(stuck);
    }

    @Test
    void one_that_lies_holds_nobody_up_and_proves_its_lies() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3);
        try (var liar = new LyingValidator(nodes, 4)) {
            for (int i = 0; i < 5; i++) {
                Document<StatementDocument> wanted = nodes.say("directive", "weather" + i, 1);
                liar.speak();
                awaitOpen(wanted);
                vote(wanted, true, 1, 2, 3);
                liar.speak();
                awaitHolds(wanted);
            }
            await().atMost(SOON)
                    .until(() -> nodes.all().stream()
                            .anyMatch(node -> !node.lies.all().isEmpty()));
        }
        for (TestNodes.Node node : nodes.all()) {
            assertThat(node.engine.part().orElseThrow().validator().stopped()).isEmpty();
            assertThat(node.lies.all()).allMatch(lie -> lie.validator().equals(Key.of(TestNodes.peer(4))));
        }
    }

    /// All of them with `-Psoak`.
    @Test
    void validators_that_unload_and_load_again_in_turn_lose_no_decision() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        int rounds = Seeds.rounds("loads", 5);
        List<Document<StatementDocument>> decided = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            int gone = 1 + i % 4;
            Document<StatementDocument> wanted = nodes.say("publisher", "index" + i, 1);
            nodes.kill(gone);
            nodes.start(gone);
            awaitHolds(wanted);
            decided.add(wanted);
        }
        for (Document<StatementDocument> one : decided) {
            await().atMost(SOON)
                    .until(() -> nodes.all().stream()
                            .allMatch(node -> node.sees(() -> ledger(node)
                                    .accepted(one.content().register())
                                    .equals(Optional.of(one.hash())))));
        }
    }

    @Test
    void a_validator_that_objects_says_no_though_its_people_say_yes() {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        nodes.get(3).objects = true;
        nodes.get(4).objects = true;
        Document<StatementDocument> stale = nodes.say("directive", "weather", 1);
        awaitOpen(stale);
        vote(stale, true, 1, 2, 3);
        await().atMost(SOON).until(() -> ledger(nodes.get(1)).open().isEmpty());
        assertThat(nodes.holds(stale)).isFalse();
    }

    @Test
    void an_open_vote_is_carried_to_the_next_charter_with_its_votes_and_its_proposer() {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4, 5);
        Document<StatementDocument> original = nodes.say("directive", "weather", 1);
        awaitOpen(original);
        vote(original, true, 2);

        nodes.amend();
        nodes.name(1, 2, 3, 5);

        Document<StatementDocument> successor = nodes.successor(original);
        TestNodes.Node fresh = nodes.get(5);
        await().atMost(SOON)
                .until(() -> fresh.engine.part().filter(part -> part.votes()).isPresent()
                        && ledger(fresh)
                                .open(successor.hash())
                                .filter(open -> open.yes().size() == 2)
                                .isPresent());
        var votes = new OpenVotes(ledger(fresh), fresh);
        assertThat(votes.ballots()).singleElement().satisfies(open -> {
            assertThat(open.statement()).isEqualTo(successor);
            assertThat(votes.proposers(open)).containsExactly(Key.of(TestNodes.peer(1)));
        });
        vote(successor, true, 5);
        awaitHolds(successor);
        assertThat(fresh.refusals.all()).isEmpty();
    }

    @Test
    void a_refusal_is_listed_with_its_voters_also_after_a_restart() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        Document<StatementDocument> unwanted = nodes.say("directive", "miner", 1);
        awaitOpen(unwanted);
        vote(unwanted, false, 3, 4);
        await().atMost(SOON).until(() -> !nodes.get(2).refusals.all().isEmpty());

        nodes.kill(2);

        assertThat(nodes.start(2).refusals.all()).singleElement().satisfies(refusal -> {
            assertThat(refusal.statement()).isEqualTo(unwanted);
            assertThat(refusal.proposers()).containsExactly(Key.of(TestNodes.peer(1)));
            assertThat(refusal.no()).containsExactlyInAnyOrder(Key.of(TestNodes.peer(3)), Key.of(TestNodes.peer(4)));
        });
    }

    @Test
    void a_validator_that_lost_all_its_stores_does_not_vote_and_the_others_see_it() throws Exception {
        nodes.name(1, 2, 3, 4);
        nodes.start(1, 2, 3, 4);
        Document<StatementDocument> decided = nodes.say("publisher", "index", 1);
        await().atMost(SOON)
                .until(() ->
                        nodes.get(4).sees(() -> !ledger(nodes.get(4)).decided().isEmpty()));
        awaitHolds(decided);
        nodes.kill(4);
        nodes.wipe(4);

        for (int start = 0; start < 2; start++) {
            TestNodes.Node wiped = nodes.start(4);
            await().atMost(SOON)
                    .until(() -> wiped.sees(() -> !ledger(wiped).decided().isEmpty()));
            assertThat(wiped.engine.part().orElseThrow().votes()).isFalse();
            await().atMost(SOON)
                    .until(() ->
                            nodes.get(1).engine.part().orElseThrow().validator().activity(3) == State.LOST_JOURNAL);
            nodes.kill(4);
        }
    }
}
