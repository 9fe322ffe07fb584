package network.mycelium.identity.core.store;

import static network.mycelium.identity.core.World.ALICE;
import static network.mycelium.identity.core.World.BOB;
import static network.mycelium.identity.core.World.CAROL;
import static network.mycelium.identity.core.World.NOW;
import static network.mycelium.identity.core.store.SimulatedSigner.WITHDRAWN;
import static network.mycelium.identity.core.store.SimulatedSigner.sync;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.identity.core.Stubs;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Compaction.Scope;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.signer.NextCharter;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.state.MemberState;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Removed objects use no quota, and do not come back.
class CompactionTest {
    private static final String DIRECTIVE = "directive";
    private static final byte[] BODY = new byte[300];

    private static List<SimulatedSigner> network(int rule, List<Key> operators) {
        Document<Genesis> genesis = Stubs.genesis(operators.size() / 2 + 1, rule, operators, List.of());
        return operators.stream().map(key -> new SimulatedSigner(genesis, key)).toList();
    }

    private static SimulatedSigner observer(SimulatedSigner of) {
        return new SimulatedSigner(of.store.genesis(), Stubs.key("observer"));
    }

    /// The first one proposes, and the others approve.
    private static Document<StatementDocument> decide(List<SimulatedSigner> signers, String name, byte[] body) {
        Document<StatementDocument> proposal = signers.getFirst().publish(DIRECTIVE, name, body, 0);
        for (SimulatedSigner signer : signers.subList(1, signers.size())) {
            signer.take(signers.getFirst().signed.getLast());
            signer.approve(proposal);
        }
        sync(signers);
        return proposal;
    }

    @Test
    void a_thousand_deployments_stay_while_others_come_and_go() {
        churn(1_200);
    }

    @Test
    @Tag("slow")
    void a_hundred_thousand_deployments_are_created_and_removed_over_years() {
        churn(100_000);
    }

    private static void churn(int count) {
        SimulatedSigner founder = network(1, List.of(ALICE)).getFirst();
        for (int i = 0; i < 1_000; i++) {
            founder.publish(DIRECTIVE, "stays" + i, BODY, 0);
            founder.publish("secret", "stays" + i, BODY, 0);
        }
        Set<String> staying = founder.live(DIRECTIVE);
        founder.publish(DIRECTIVE, "old", BODY, 0);
        SimulatedSigner off = observer(founder);
        off.pull(founder);
        long before = founder.size();
        founder.publish(DIRECTIVE, "old", WITHDRAWN, 0);

        for (int i = 0; i < count; i++) {
            founder.now += Duration.ofMinutes(20).toMillis();
            founder.publish(DIRECTIVE, "job" + i, BODY, 0);
            founder.publish(DIRECTIVE, "job" + i, WITHDRAWN, 0);
            if (i % 4 == 0) {
                founder.publish("secret", "job" + i, BODY, 0);
                founder.publish("secret", "job" + i, new byte[0], founder.now + 1_000);
            }
            if (i % 100 == 0) {
                founder.compact(false);
            }
        }

        assertThat(founder.size()).isLessThan(before + (256 << 10));
        assertThat(founder.store.tip().version()).as("no charter was needed").isZero();
        assertThat(founder.store.holding().alarms()).isEmpty();
        Set<Hash> digests = founder.store.digests();
        founder.pull(off);
        List.copyOf(founder.signed).forEach(founder::take);
        assertThat(founder.store.digests()).as("after a replay of everything").isEqualTo(digests);
        off.pull(founder);
        assertThat(off.store.digests()).isEqualTo(digests);
        assertThat(off.live(DIRECTIVE)).hasSize(1_000).isEqualTo(staying).isEqualTo(off.live("secret"));
    }

    @ParameterizedTest
    @CsvSource({"1,1", "1,3", "2,2", "2,3", "2,5"})
    void partitioned_operators_lose_nothing_and_revive_nothing(int rule, int operators) {
        for (int run = 0; run < 2; run++) {
            partitioned(rule, operators, Seeds.first() + run);
        }
    }

    private static void partitioned(int rule, int operators, long seed) {
        var random = new Random(seed);
        List<SimulatedSigner> all = network(
                rule,
                IntStream.range(0, operators).mapToObj(i -> Stubs.key("op" + i)).toList());
        // The last step for each name, and the steps that each node has heard of.
        Map<String, Integer> last = new HashMap<>();
        Map<SimulatedSigner, Set<Integer>> heard = new HashMap<>();
        Set<String> expected = new TreeSet<>();
        for (int step = 0; step < 300; step++) {
            List<SimulatedSigner> group = new ArrayList<>(all);
            Collections.shuffle(group, random);
            group = group.subList(0, rule + random.nextInt(operators - rule + 1));
            sync(group);
            Set<Integer> steps = group.stream()
                    .flatMap(node -> heard.getOrDefault(node, Set.of()).stream())
                    .collect(Collectors.toSet());
            String name = "n" + random.nextInt(25);
            if (random.nextInt(4) == 0) {
                compactTogether(group);
            } else if (!last.containsKey(name) || steps.contains(last.get(name))) {
                boolean remove = expected.contains(name) && random.nextInt(4) > 0;
                decide(group.subList(0, rule), name, remove ? WITHDRAWN : BODY);
                expected.add(name);
                expected.removeIf(one -> remove && one.equals(name));
                last.put(name, step);
                steps.add(step);
            }
            sync(group);
            group.forEach(node -> heard.put(node, steps));
        }

        sync(all);
        for (int round = 0; round < 2 * operators; round++) {
            List<SimulatedSigner> rotated = new ArrayList<>(all);
            Collections.rotate(rotated, round);
            compactTogether(rotated);
        }
        List<byte[]> history = new ArrayList<>();
        all.forEach(node -> history.addAll(node.signed));
        Collections.shuffle(history, random);
        SimulatedSigner late = observer(all.getFirst());
        history.forEach(late::take);
        history.forEach(late::take);
        history.forEach(all.getFirst()::take);
        assertThat(late.live(DIRECTIVE)).as("seed %d", seed).isEqualTo(expected);
        for (SimulatedSigner node : all) {
            assertThat(node.live(DIRECTIVE)).as("seed %d", seed).isEqualTo(expected);
            assertThat(node.store.holding().all(DIRECTIVE)).as("seed %d", seed).hasSameSizeAs(expected);
            assertThat(node.store.copy().digests()).as("seed %d", seed).isEqualTo(node.store.digests());
        }
    }

    private static void compactTogether(List<SimulatedSigner> group) {
        group.getFirst().compact(true);
        sync(group);
        group.forEach(SimulatedSigner::cosign);
        sync(group);
    }

    private static Document<StatementDocument> compaction(
            SimulatedSigner by, Scope scope, long through, Hash... spared) {
        var kept = new TreeSet<Hash>();
        List.of(spared).forEach(hash -> kept.add(Compaction.id(hash)));
        Document<StatementDocument> document =
                by.draft(scope.register(), 0, new Compaction(through, kept).toBytes(), 0);
        by.sign(document);
        return document;
    }

    @Test
    void one_of_several_signers_ends_nothing_and_revives_nothing() {
        List<SimulatedSigner> all = network(2, List.of(ALICE, BOB, CAROL));
        List<SimulatedSigner> two = all.subList(0, 2);
        SimulatedSigner rogue = all.get(1);
        decide(two, "live", BODY);
        Document<StatementDocument> gone = decide(two, "gone", BODY);
        decide(two, "gone", WITHDRAWN);
        compactTogether(two);
        decide(two, "next", BODY);
        decide(two, "next", WITHDRAWN);
        Hash live = new Register(DIRECTIVE, "live").hash();

        compaction(rogue, Scope.of(BOB, DIRECTIVE), 100);
        compaction(rogue, Scope.shared(DIRECTIVE), 100);
        compaction(rogue, Scope.shared(DIRECTIVE), 100, live, gone.hash());
        compaction(rogue, Scope.shared(DIRECTIVE), 0xffff_ffffL, live);
        sync(all);

        SimulatedSigner honest = all.getFirst();
        assertThat(honest.store.compactor(ALICE, NOW).signable()).isEmpty();
        honest.take(Stubs.statement(gone.content(), ALICE, BOB, CAROL));
        assertThat(honest.live(DIRECTIVE)).containsExactly("live");
        assertThat(honest.store.holding().proposals()).isEmpty();
    }

    @Test
    void an_operator_compacts_only_its_own_signatures() {
        List<SimulatedSigner> all = network(1, List.of(ALICE, BOB));
        all.getFirst().publish(DIRECTIVE, "hers", BODY, 0);

        compaction(all.get(1), Scope.of(BOB, DIRECTIVE), 100);
        compaction(all.get(1), Scope.of(ALICE, DIRECTIVE), 100);
        compaction(all.get(1), Scope.shared(DIRECTIVE), 100);
        sync(all);

        assertThat(all.get(1).live(DIRECTIVE)).containsExactly("hers");
        assertThat(all.getFirst().checks().sequence(new Register(DIRECTIVE, "new"), 0))
                .isOne();
    }

    @Test
    void a_proposal_outlives_a_compaction_and_a_compaction_outlives_its_signer() {
        List<SimulatedSigner> all = network(2, List.of(ALICE, BOB, CAROL));
        SimulatedSigner alice = all.getFirst();
        Document<StatementDocument> gone = decide(List.of(alice, all.get(2)), "gone", BODY);
        decide(List.of(alice, all.get(2)), "gone", WITHDRAWN);
        Document<StatementDocument> waiting = alice.publish(DIRECTIVE, "waiting", BODY, 0);
        compactTogether(all.subList(0, 2));
        sync(all);
        all.get(2).approve(waiting);
        sync(all);

        NextCharter removal = NextCharter.after(alice.store, 1, NOW).remove("op1");
        NextCharter next = removal.standing(removal.compactions().stream()
                .map(held -> held.document().hash())
                .collect(Collectors.toSet()));
        alice.take(Stubs.charter(next.charter().content(), ALICE, CAROL));
        next.lists().forEach(list -> alice.take(new Item.OfRoot(list).toBytes()));
        alice.take(Stubs.statement(gone.content(), ALICE, CAROL));

        assertThat(alice.store.tip().version()).isOne();
        assertThat(alice.store.holding().all(DIRECTIVE))
                .extracting(Held::document)
                .containsExactly(waiting);
    }

    @Test
    void expired_statements_and_revoked_members_are_compacted() {
        SimulatedSigner founder = network(1, List.of(ALICE)).getFirst();
        founder.publish("label", "ends", BODY, NOW + 60_000);
        Set<String> staying = new HashSet<>();
        for (int i = 0; i < Compactor.DUE_MEMBERS + 3; i++) {
            Key key = Stubs.key("member" + i);
            Register member = Register.member(key.peer());
            founder.approve(founder.draft(member, 1, Stubs.certificate(1, key).toBytes(), NOW + 1));
            founder.approve(founder.draft(Register.renewal(key.peer()), 1, new Renewal(1, NOW + 2).toBytes(), NOW + 2));
            if (i < 3) {
                staying.add(key.peer());
            } else {
                founder.approve(founder.draft(member, 1, MemberBody.revoked(1).toBytes(), 0));
            }
        }
        founder.compact(true);
        assertThat(founder.live("label")).containsExactly("ends");

        founder.now += Duration.ofDays(100).toMillis();
        founder.compact(true);
        List.copyOf(founder.signed).forEach(founder::take);

        Holding holding = founder.store.holding();
        assertThat(holding.all("label")).isEmpty();
        assertThat(holding.all(MemberBody.KIND)).hasSize(3);
        assertThat(holding.all(Renewal.KIND)).hasSize(3);
        assertThat(holding.members()).extracting(MemberState::id).containsExactlyInAnyOrderElementsOf(staying);
    }

    @Test
    void a_flooding_signer_is_bounded_in_bytes_and_nodes_agree_in_any_order() {
        List<SimulatedSigner> all = network(1, List.of(ALICE, BOB));
        SimulatedSigner rogue = all.get(1);
        byte[] large = new byte[StatementDocument.MAX_BODY];
        for (int i = 0; i < 560; i++) {
            rogue.sign(rogue.draft(new Register("junk", "k" + i), 0, large, 0));
        }
        SimulatedSigner honest = all.getFirst();
        rogue.signed.reversed().forEach(honest::take);

        assertThat(honest.size()).isLessThan(Limits.QUOTA_BYTES + (1 << 20));
        assertThat(honest.live("junk")).hasSizeBetween(500, 512).isEqualTo(rogue.live("junk"));
        assertThat(rogue.checks().statement(rogue.draft(new Register("junk", "more"), 0, large, 0)))
                .singleElement()
                .asString()
                .contains("quota reached", "of 32768 KiB", "`network compact`");
        honest.publish(DIRECTIVE, "unaffected", BODY, 0);
        assertThat(honest.live(DIRECTIVE)).containsExactly("unaffected");
    }
}
